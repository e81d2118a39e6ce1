// @ts-nocheck: plain JavaScript, which knows no types of events
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
await log.append('orders', { type: 'OrderPlaced', tags: ['order:17', 'customer:4'] })

//#region
const { count } = await log.redact('*', {
  match: { tags: ['customer:4'] },
  keepTags: ['order'], // commands still find the event by `order:17`
  reason: 'The customer asked for it',
})
await log.waitForErasure()
console.log(count) //=> 1
const [event] = await log.read('orders').toArray()
console.log(event.type, event.redacted.reason) //=> OrderPlaced The customer asked for it
//#endregion
