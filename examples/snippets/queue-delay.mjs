// @ts-nocheck
import { EventLog } from 'goethe/core'
import { manualClock } from 'goethe/testing'
import { MemoryLevel } from 'memory-level'

const clock = manualClock()
const log = await EventLog.open(new MemoryLevel(), { clock })

//#region
await log.schedule('mails', { data: 'Welcome' }, { key: crypto.randomUUID(), delayMs: 60_000 })

// The same key replaces the job, and starts its delay again.
await log.schedule('mails', { data: '1 comment' }, { key: 'digest-4', delayMs: 300_000 })
await log.schedule('mails', { data: '2 comments' }, { key: 'digest-4', delayMs: 300_000 })
//#endregion
clock.advance(300_000)
const jobs = await log.read('mails', { follow: true, limit: 2 }).toArray()
console.log(jobs.map(({ data }) => data)) //=> [ 'Welcome', '2 comments' ]
await log.close()
