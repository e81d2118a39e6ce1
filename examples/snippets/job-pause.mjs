// @ts-nocheck
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
await log.append('videos', 'faust.mov')
const worker = log.consumer('videos', 'encoder')
const running = worker.run(() => undefined)
await worker.idle()

//#region
await log.pauseConsumer('videos', 'encoder')
console.log((await log.describeConsumer('videos', 'encoder')).paused) //=> true
await log.resumeConsumer('videos', 'encoder')
//#endregion
await worker.close()
await running
await log.close()
