import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
await log.append('order-17', { type: 'Placed' }, { expect: 'empty' }) // an expected revision

const billing = log.consumer({ prefix: 'order-' }, 'billing') // a consumer group
void billing.idle().then(() => billing.close()) // ends this demo
await billing.run(({ topic, type }) => console.log(topic, type)) //=> order-17 Placed
//#endregion
