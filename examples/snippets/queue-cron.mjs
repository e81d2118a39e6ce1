// @ts-nocheck
import { EventLog } from 'goethe/core'
import { manualClock } from 'goethe/testing'
import { MemoryLevel } from 'memory-level'

const clock = manualClock()
const log = await EventLog.open(new MemoryLevel(), { clock })
let reports = 0
const writeReport = async () => reports++
await log.append('reports', [{ type: 'Due' }, { type: 'Due' }, { type: 'Due' }])

//#region
await log.schedule('reports', { type: 'Due' }, { key: 'hourly', cron: '0 * * * *' }) // safe at each start
await log.setRetention('reports', { count: 100 })

const worker = log.consumer('reports', 'reporter')
const running = worker.run(async ({ sequence }) => {
  const { last } = await log.describe('reports')
  if (sequence === last.sequence) await writeReport() // skips the occurrences that have piled up
})
//#endregion
await worker.idle()
console.log(reports) //=> 1
clock.advance(3_600_000)
await worker.idle()
console.log(reports) //=> 2
await worker.close()
await running
await log.close()
