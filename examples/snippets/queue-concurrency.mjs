// @ts-nocheck
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
let release
const together = new Promise((resolve) => (release = resolve))
const send = ({ sequence }) => (sequence === 3 ? release() : together)
const options = {}

//#region
function startWorker(concurrency) {
  const worker = log.consumer('mails', 'mailer', options)
  const running = worker.run(send, { concurrency })
  return () => worker.close().then(() => running)
}

let stop = startWorker(1)
await stop() // waits for the running jobs
stop = startWorker(10)
//#endregion
// The first job ends only once the third has begun.
await log.append('mails', ['1', '2', '3'])
await together
await stop()
console.log(await log.cursor('mails', 'mailer').lag()) //=> 0
await log.close()
