// @ts-nocheck
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
await log.setRetention('videos', { count: 1000 }) // safe at each start
const worker = log.consumer('videos', 'encoder', {
  hold: true, // the retention removes only finished jobs
  maxAttempts: 20, // with the next line, the attempts cover about five hours
  retryDelayMsMax: 3_600_000,
  deadLetter: 'videos-failed',
})
//#endregion
await log.append('videos', Array(1200).fill('faust.mov'))
await log.enforceRetention()
console.log((await log.describe('videos')).count) //=> 1200
const running = worker.run(() => undefined, { concurrency: 50 })
await worker.idle()
await log.enforceRetention()
console.log((await log.describe('videos')).count) //=> 1000
await worker.close()
await running
await log.close()
