// @ts-nocheck
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
await log.append('orders', { data: 'Faust', tags: ['merchant:4'] })
for await (const { nack } of log.consumer('orders', 'webhooks')) {
  await nack({ delayMs: 3_600_000 })
  break
}

//#region
const { count } = await log.retryNow('orders', 'webhooks', { match: { tags: ['merchant:4'] } })
console.log(count) //=> 1
//#endregion
await log.close()
