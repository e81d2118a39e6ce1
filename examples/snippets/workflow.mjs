// @ts-nocheck
//#region
import { openLog } from 'goethe'
import { workflows } from 'goethe/workflows'

const log = await openLog('./tickets')
const printer = { print: async (seat) => `Ticket for ${seat}` } // stands for another service

async function fulfil(run, { order, seat }) {
  const tags = [`order:${order}`, `seat:${seat}`]
  const isFree = {
    match: { tags: [`seat:${seat}`] },
    initial: () => true,
    evolve: (_, { type }) => type === 'Released',
  }
  const hold = (free) => (free ? { type: 'Held', tags } : [])
  const [held] = await run.decide('hold', 'seats', isFree, hold)
  if (!held) return 'sold out'
  try {
    const payment = { types: ['Paid'], tags: [`order:${order}`] }
    const paid = await run.waitFor('paid', payment, { timeoutMs: 900_000 })
    if (!paid) throw new Error('Not paid in time')
    const print = ({ key, signal }) => printer.print(seat, { key, signal })
    // Twelve attempts outlast an outage of half an hour.
    return await run.step('ticket', print, { maxAttempts: 12, timeoutMs: 30_000 })
  } catch (error) {
    await run.append('release', 'seats', { type: 'Released', tags }) // also after a cancellation
    throw error
  }
}

const flows = workflows(log, { fulfil }, { strict: true, watch: ['payments'] })
const worker = await flows.work()

await flows.start('fulfil', 'fulfil-17', { order: 17, seat: '12A' })
await log.append('payments', { type: 'Paid', tags: ['order:17'] })
console.log(await flows.result('fulfil-17')) //=> Ticket for 12A
await worker.close()
await log.close()
//#endregion
