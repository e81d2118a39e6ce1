import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
await log.append('clicks', [{ data: 1 }, { data: 2 }, { data: 3 }])
/** @type {(events: unknown[], options: object) => void} */
const insert = (events) => console.log(events.length, 'rows')

//#region
import { runBatches } from 'goethe'

const worker = log.consumer('clicks', 'warehouse')
//#endregion
void worker.idle().then(() => worker.close())
//#region
await runBatches(worker, (events, { signal }) => insert(events, { signal }), { waitMs: 50 })
//#endregion
//=> 3 rows
await log.close()
