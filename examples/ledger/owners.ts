import { decide } from 'goethe/core'
import { Refused, stateOf } from './account.ts'
import { type Ledger, type Owner, tagOf } from './events.ts'

/** The key outlasts an erasure, so a late repetition does not bring the name back. */
export async function openAccount(log: Ledger, owner: Owner, key: string): Promise<void> {
  const { account } = owner
  const options = { idempotencyKey: `${account}/open/${key}`, ...stateOf(account) }
  const { repeated } = await decide(log, 'ledger', options, ({ isOpen }) => {
    if (isOpen) throw new Refused(`The account ${account} exists already`)
    return {
      events: [{ type: 'Opened', data: { account } }],
      others: [{ topic: 'owners', events: [{ type: 'OwnerNamed', data: owner }] }],
    }
  })
  const firstName = repeated ? await ownerOf(log, account) : undefined
  if (firstName !== undefined && firstName !== owner.name)
    throw new Refused(`Another request has the key ${key}`)
}

export async function ownerOf(log: Ledger, account: string): Promise<string | undefined> {
  const [event] = await log
    .read('owners', {
      match: { types: ['OwnerNamed'], tags: [tagOf(account)] },
      consistency: 'linearizable',
    })
    .toArray()
  return event?.data.name
}

/** Resolves when the name has left the files. */
export async function eraseOwner(log: Ledger, account: string): Promise<void> {
  await log.redact('owners', { match: { tags: [tagOf(account)] }, reason: 'The owner asked' })
  await log.waitForErasure()
}
