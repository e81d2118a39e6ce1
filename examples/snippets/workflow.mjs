// @ts-nocheck
//#region
import { openLog } from 'goethe'
import { workflows } from 'goethe/workflows'

const log = await openLog('./tickets')
// This stands for another service, which answers a repeated key with its first result.
const bank = {
  charge: async (cents, _options) => ({ isPaid: true, cents }),
  refund: async ({ cents }, _options) => console.log(`Refunded ${cents}`), //=> Refunded 4000
}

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
  const charge = await run.step('charge', ({ key }) => bank.charge(cents, { key }), {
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
  // Without a result, the charge may still be on its way. The same call with its key settles that.
  const charge = result ?? (await run.step('settle', () => bank.charge(cents, { key })))
  if (charge.isPaid) await run.step('refund', (step) => bank.refund(charge, { key: step.key }))
}

const onFailure = ({ error }) => console.log(error?.message) //=> The theatre has not confirmed
const settings = { strict: true, watch: ['theatre'], onFailure }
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
