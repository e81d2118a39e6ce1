import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
await log.append('orders', { type: 'OrderPlaced', tags: ['order:17', 'customer:4'] })

//#region
await log.append('payments', { type: 'OrderPaid', data: { cents: 1250 }, tags: ['order:17'] })

// All events of order 17, whatever their topics.
const ofOrder = { tags: ['order:17'] }
for await (const event of log.read('*', { match: ofOrder })) console.log(event.topic, event.type)
//=> orders OrderPlaced
//=> payments OrderPaid
//#endregion
