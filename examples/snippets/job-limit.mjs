// @ts-nocheck
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
await log.append('jobs-paid', ['a', 'b', 'c', 'd'])
await log.append('jobs-free', ['e', 'f', 'g', 'h'])
const counts = []
async function caption({ topic }) {
  counts.push((await log.describeConsumer(topic, 'captioner')).limit.running)
}

//#region
// At most 4 jobs at once, and 100 in a minute. Paid jobs go first.
const limit = { name: 'captions', concurrency: 4, count: 100, perMs: 60_000 }
const paid = log.consumer('jobs-paid', 'captioner', { limit, priority: 1 })
const free = log.consumer('jobs-free', 'captioner', { limit })
const running = Promise.all([paid, free].map((worker) => worker.run(caption, { concurrency: 4 })))
//#endregion
await Promise.all([paid.idle(), free.idle()])
console.log(counts.length, Math.max(...counts) <= 4) //=> 8 true
await Promise.all([paid.close(), free.close(), running])
await log.close()
