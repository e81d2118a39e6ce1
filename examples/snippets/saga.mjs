import { EventLog, decide } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
const paid = { type: 'OrderPaid', tags: ['order:17'] }
await log.append('orders', [paid, paid])

//#region
const saga = log.consumer('orders', 'shipping', { match: { types: ['OrderPaid'] } })
const running = saga.run(({ tags }) => {
  const requested = { match: { tags }, initial: () => false, evolve: () => true }
  return decide(log, 'parcels', requested, (isDone) => (isDone ? [] : { type: 'Requested', tags }))
})
//#endregion
await saga.idle()
await saga.close()
await running
console.log((await log.describe('parcels')).count) //=> 1
