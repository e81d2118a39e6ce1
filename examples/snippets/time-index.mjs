import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
await log.append('orders', ['Faust', 'Egmont'], { time: '2019-05-03T00:30+02:00' })
await log.append('orders', 'Stella', { time: '2019-05-04T23:30+02:00' })

// Two days in Berlin.
const period = { since: '2019-05-03T00:00+02:00', until: '2019-05-05T00:00+02:00' }
const days = await log.histogram('orders', { ...period, interval: '1d', timeZone: 'Europe/Berlin' })
for (const { start, count } of days) console.log(start.toISOString(), count)
//=> 2019-05-02T22:00:00.000Z 2
//=> 2019-05-03T22:00:00.000Z 1

// The number of events in the period.
console.log(days.reduce((sum, { count }) => sum + count, 0)) //=> 3
//#endregion
