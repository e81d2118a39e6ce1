import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
await log.append('orders', { type: 'Placed', tags: ['order:17', 'customer:4'] })
await log.append('orders', { type: 'Placed', tags: ['order:18', 'customer:5'] })
await log.append('parcels', { type: 'Sent', tags: ['order:17'] })

const order = await log.read('*', { match: { tags: ['order:17'] } }).toArray()
console.log(order.map(({ type }) => type)) //=> [ 'Placed', 'Sent' ]
//#endregion
