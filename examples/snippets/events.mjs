// @ts-nocheck: plain JavaScript, which knows no types of events
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
await log.append('orders', {
  type: 'OrderPlaced',
  data: { item: 'Faust', cents: 1250 }, // stored as JSON; `payload` takes bytes or text instead
  tags: ['order:17', 'customer:4'],
  metadata: { user: 'gretchen' },
})

for await (const event of log.read('orders')) {
  console.log(event.type, event.data.item, event.tags[0]) //=> OrderPlaced Faust order:17
}
//#endregion
