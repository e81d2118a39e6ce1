// @ts-nocheck: plain JavaScript, which knows no types of events
import { EventLog, isGoetheError } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
await log.append('orders', { type: 'OrderPlaced', tags: ['order:17', 'customer:4'] })
await log.append('payments', { type: 'OrderPaid', tags: ['order:17'] })

//#region
// Ship an order only once, and only after it was paid.
async function ship(order) {
  const match = { tags: [`order:${order}`] }
  const events = await log.read('*', { match }).toArray()
  const types = events.map(({ type }) => type)
  if (!types.includes('OrderPaid') || types.includes('OrderShipped')) return
  await log.append(
    'shipping',
    { type: 'OrderShipped', ...match },
    { unless: { match, in: '*', after: events.at(-1).id } },
  )
}

const results = await Promise.allSettled([ship(17), ship(17)])
const error = results.find(({ status }) => status === 'rejected').reason
console.log(isGoetheError(error, 'GOETHE_CONFLICT')) //=> true
await ship(17) // decides again, and finds that there is nothing to do
//#endregion
