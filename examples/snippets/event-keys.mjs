import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
const first = { key: 'message-1', time: '2019-05-03T10:00Z', data: 17.5 }
const second = { key: 'message-2', time: '2019-05-03T11:00Z', data: 18 }
const third = { key: 'message-3', time: '2019-05-03T09:00Z', data: 16 }
await log.append('readings', [first, second])

// This batch overlaps with the one before, so the log skips its first event.
const { count } = await log.append('readings', [second, third])
console.log(count) //=> 1
//#endregion
