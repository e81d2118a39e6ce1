import { isDeepStrictEqual } from 'node:util'
import { type Decision, type EventTypeOf, type NewEventOf, decide } from 'goethe/core'
import {
  type Account,
  Refused,
  UnknownAccount,
  availableOf,
  loadAccount,
  openHoldsOf,
  stateOf,
} from './account.ts'
import type { Deposit, Hold, Ledger, Order, Payment, Reference } from './events.ts'

export function deposit(log: Ledger, data: Deposit): Promise<void> {
  return once(log, 'deposit', data, () => ({ type: 'Deposited', data }))
}

export async function transfer(log: Ledger, data: Payment): Promise<void> {
  await checkRecipient(log, data)
  await once(log, 'transfer', data, (state) => {
    checkFunds(state, data)
    return { type: 'Transferred', data }
  })
}

export async function placeHold(log: Ledger, data: Hold): Promise<void> {
  await checkRecipient(log, data)
  await once(log, 'hold', data, (state) => {
    checkFunds(state, data)
    const delayMs = data.seconds * 1000
    return {
      events: [{ type: 'HoldPlaced', data }],
      schedule: [{ key: keyOf('hold', data), event: { type: 'HoldExpired', data }, delayMs }],
    }
  })
}

/** The expiry is an event of the account too, so a hold is either captured or expires. */
export function captureHold(log: Ledger, hold: Reference): Promise<void> {
  return once(log, 'capture', hold, (state) => {
    const holds = openHoldsOf(state)
    const data = holds.find(({ id }) => id === hold.id)
    // An instance whose clock is ahead may have spent the money of the hold.
    if (!data || availableOf(state, holds) < 0)
      throw new Refused(`The hold ${hold.id} is unknown or has expired`)
    return { events: [{ type: 'HoldCaptured', data }], unschedule: [{ key: keyOf('hold', hold) }] }
  })
}

export async function placeOrder(log: Ledger, data: Order): Promise<void> {
  await checkRecipient(log, data)
  const monthly = { cron: `0 9 ${data.day} * *`, timeZone: 'Europe/Berlin' }
  await once(log, 'order', data, () => ({
    events: [{ type: 'OrderPlaced', data }],
    schedule: [{ key: keyOf('order', data), event: { type: 'OrderDue', data }, ...monthly }],
  }))
}

export function payOrder(log: Ledger, order: Payment, month: string): Promise<void> {
  return once(log, `pay-${month}`, order, (state) => {
    if (!state.orders.has(order.id)) return []
    // Only an event stores the key. Without one, a repetition could pay a month that has bounced.
    const type = availableOf(state) < order.cents ? 'OrderBounced' : 'OrderPaid'
    return { type, data: { month, ...order } }
  })
}

export function cancelOrder(log: Ledger, data: Reference): Promise<void> {
  return once(log, 'cancel', data, ({ orders }) => {
    if (!orders.has(data.id)) throw new Refused(`There is no standing order ${data.id}`)
    return {
      events: [{ type: 'OrderCancelled', data }],
      unschedule: [{ key: keyOf('order', data) }],
    }
  })
}

/** Runs a command on an account. A repetition does nothing, and one with other values fails. */
async function once(
  log: Ledger,
  action: string,
  request: Reference,
  command: (state: Account) => Decision<NewEventOf<Ledger>, EventTypeOf<Ledger>>,
): Promise<void> {
  const options = { idempotencyKey: keyOf(action, request), ...stateOf(request.account) }
  const { repeated, receipt } = await decide(log, 'ledger', options, (state) => {
    if (!state.isOpen) throw new UnknownAccount(request.account)
    return command(state)
  })
  if (!repeated || !receipt) return
  // `decide` knows only the key. The stored event tells what the first request asked for.
  const [first] = await log
    .read('ledger', { from: receipt.lastId, limit: 1, consistency: 'linearizable' })
    .toArray()
  if (!isDeepStrictEqual(first?.data, { ...first?.data, ...request })) {
    throw new Refused(`Another request has the key ${request.id}. Use a new one`)
  }
}

/** All accounts share the keys of the topic, so each key names its account. */
function keyOf(action: string, { account, id }: Reference): string {
  return `${account}/${action}/${id}`
}

/** An account never closes, so this check need not be part of the decision. */
async function checkRecipient(log: Ledger, { account, to }: Payment): Promise<void> {
  if (to === account) throw new Refused('The recipient must be another account')
  await loadAccount(log, to)
}

function checkFunds(state: Account, { cents }: Payment): void {
  const available = availableOf(state)
  if (available < cents) throw new Refused(`Only ${available} cents are available`)
}
