import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

for (const time of ['-9d', '-8d', '-2d', '-1d']) await log.append('sales', 'Faust', { time })

//#region
// Remove the events that are older than seven days …
const { count } = await log.trim('sales', { before: '-7d' })
console.log(count, 'events removed') //=> 2 events removed

// … or let the log do it: here, all events older than 30 days or before the last million.
await log.setRetention('sales', { ageMs: 30 * 24 * 3_600_000, count: 1_000_000 })
//#endregion

// With `hold: true`, the log keeps the events even before the consumer's first worker.
log.consumer('sales', 'accounting', { hold: true })
const { heldBy } = await log.trim('sales', { before: new Date() })
console.log(heldBy) //=> accounting
