// @ts-nocheck
import { setImmediate, setTimeout as sleep } from 'node:timers/promises'
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
await log.append('videos', ['runs', 'waits', 'waits too'])
const worker = log.consumer('videos', 'encoder')
const done = []
let running = Promise.resolve()
await new Promise((started) => {
  running = worker.run(async (event, { signal }) => {
    started()
    if (event.sequence === 1) while (!(await log.cursors())[0].paused) await setImmediate()
    if (!signal.aborted) done.push(event.text())
  })
})

//#region
await log.pauseConsumer('videos', 'encoder')
try {
  const last = await log.seek('videos', 'end')
  while ((await log.describeConsumer('videos', 'encoder')).running.length > 0) await sleep(100)
  if (last) await log.cursor('videos', 'encoder').seek({ after: last.id })
} finally {
  await log.resumeConsumer('videos', 'encoder')
}
//#endregion
await log.append('videos', 'new')
await worker.idle()
console.log(done) //=> [ 'runs', 'new' ]
await worker.close()
await running
await log.close()
