//#region
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level' // npm install memory-level

const log = await EventLog.open(new MemoryLevel())
//#endregion
await log.append('orders', { data: 'Faust' })
console.log((await log.seek('orders', 'start'))?.data) //=> Faust
await log.close()
