// @ts-nocheck
//#region
import { openLog } from 'goethe'

const log = await openLog('./jobs')
await log.setRetention('videos', { count: 1000 }) // safe at each start
const worker = log.consumer('videos', 'encoder', {
  hold: true, // the retention removes only finished jobs
  maxAttempts: 20, // with the next line, the attempts cover about five hours
  retryDelayMsMax: 3_600_000,
  deadLetter: 'videos-failed',
})
const running = worker.run(({ data }) => console.log(data)) //=> faust.mov

await log.append('videos', { data: 'faust.mov' }) // adds a job
await worker.idle() // a service keeps running instead
await worker.close()
await running
await log.close()
//#endregion

// The retention spares unfinished jobs, and removes finished ones.
const reopened = await openLog('./jobs')
await reopened.append('videos', Array(1200).fill('faust.mov'))
await reopened.enforceRetention()
console.log((await reopened.describe('videos')).count) //=> 1200
const next = reopened.consumer('videos', 'encoder', { hold: true })
const draining = next.run(() => undefined, { concurrency: 50 })
await next.idle()
await reopened.enforceRetention()
console.log((await reopened.describe('videos')).count) //=> 1000
await next.close()
await draining
await reopened.close()
