// @ts-nocheck
//#region
import { openLog } from 'goethe'
import { workflows } from 'goethe/workflows'

const log = await openLog('./tickets')
// This stands for another service.
const bank = {
  find: async (_reference) => undefined,
  charge: async (cents, _options) => ({ isPaid: true, cents }),
  refund: async ({ cents }, _options) => console.log(`Refunded ${cents}`), //=> Refunded 4000
}

// Banks forget idempotency keys, so first look the payment up by a reference that they keep.
const once = async (key, send) => (await bank.find(key)) ?? send({ key, reference: key })
const pay = (cents, key) => once(key, (options) => bank.charge(cents, options))
const payBack = (charge, key) => once(key, (options) => bank.refund(charge, options))

async function fulfil(run, { order, seat, cents }) {
  const tags = [`order:${order}`, `seat:${seat}`]
  const isFree = {
    match: { tags: [`seat:${seat}`] },
    initial: () => true,
    evolve: (_, { type }) => type === 'Released',
  }
  const hold = (free) => (free ? { type: 'Held', tags } : [])
  const [held] = await run.decide('hold', 'seats', { ...isFree, undo: [release, tags] }, hold)
  if (!held) return 'sold out'

  // Twelve attempts outlast an outage of half an hour.
  const charge = await run.step('charge', ({ key }) => pay(cents, key), {
    maxAttempts: 12,
    timeoutMs: 30_000,
    undo: [refund, cents],
  })
  if (!charge.isPaid) throw new Error('The card was declined')

  const answer = await run.waitFor('answer', { tags: [`order:${order}`] }, { timeoutMs: 900_000 })
  if (answer?.type !== 'Confirmed') throw new Error('The theatre has not confirmed')
  return `Ticket for ${seat}`
}

// If the run fails or is cancelled, a worker runs these undos, the latest first.
const release = (run, { input: tags }) => run.append('release', 'seats', { type: 'Released', tags })

async function refund(run, { input: cents, key, result }) {
  const options = { timeoutMs: 30_000 }
  // Without a result, the charge may have succeeded, or may still be in flight.
  const charge = result ?? (await run.step('settle', () => pay(cents, key), options))
  if (charge.isPaid) await run.step('refund', (step) => payBack(charge, step.key), options)
}

const onFailure = ({ error }) => console.log(error?.message) //=> The theatre has not confirmed
const settings = { watch: ['theatre'], onFailure }
const flows = workflows(log, { fulfil, release, refund }, settings)
const worker = await flows.work()

await flows.start('fulfil', 'fulfil-17', { order: 17, seat: '12A', cents: 4000 })
await log.append('theatre', { type: 'Refused', tags: ['order:17'] })
await worker.idle() // The money is back, and the seat is free again.

await flows.start('fulfil', 'fulfil-18', { order: 18, seat: '12A', cents: 4000 })
await log.append('theatre', { type: 'Confirmed', tags: ['order:18'] })
console.log(await flows.result('fulfil-18')) //=> Ticket for 12A
await worker.close()
await log.close()
//#endregion
