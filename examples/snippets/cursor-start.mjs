import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
for (const day of '135') await log.append('orders', day, { time: new Date(`2019-05-0${day}`) })

//#region
// This applies only if the cursor is new, so it can stay in your program.
const cursor = log.cursor('orders', 'reports', { from: '2019-05-03' })
console.log(await cursor.lag()) //=> 2

// This moves the cursor each time that it runs.
await cursor.seek('start')
console.log(await cursor.lag()) //=> 3
//#endregion
