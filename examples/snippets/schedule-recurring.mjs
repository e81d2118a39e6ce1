import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
const nightly = { key: 'nightly', cron: '30 2 * * *', timeZone: 'Europe/Berlin' }
await log.schedule('reports', { type: 'ReportDue' }, nightly) // safe at each start
//#endregion

const [next] = await log.scheduled('reports')
if (next) console.log(await log.runScheduled('reports', next.position)) //=> appended

await log.close()
