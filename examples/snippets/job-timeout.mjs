// @ts-nocheck
import { setTimeout as sleep } from 'node:timers/promises'
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
await log.append('videos', 'faust.mov')
const encode = (_file, { signal }) => sleep(3_600_000, undefined, { signal })
const worker = log.consumer('videos', 'encoder', { maxAttempts: 1 })
const handlerTimeoutMs = 100

//#region
const running = worker.run((event, { signal }) => encode(event.text(), { signal }), {
  handlerTimeoutMs,
  onError: (error) => console.log(error.code), //=> GOETHE_DELIVERY_EXPIRED
})
//#endregion
await worker.idle()
await worker.close()
await running
await log.close()
