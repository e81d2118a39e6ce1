import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
for (const type of ['OrderPlaced', 'OrderPaid', 'OrderSent']) {
  await log.append('order-17', { type, tags: ['customer:4'] })
}
/** @param {import('goethe/core').LogEvent} event */
const bill = async (event) => {
  console.log(event.topic, event.type)
  if (event.type === 'OrderPaid') void billing.close()
}

//#region
// Each order has a topic, and one consumer follows them all. Events of the same order come one
// after the other; up to 50 different orders are handled at the same time.
const billing = log.consumer({ prefix: 'order-' }, 'billing', {
  match: { types: ['OrderPlaced', 'OrderPaid'] },
  orderBy: 'topic',
})
await billing.run(bill, { concurrency: 50 })
//#endregion
//=> order-17 OrderPlaced
//=> order-17 OrderPaid
