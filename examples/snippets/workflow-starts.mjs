// @ts-nocheck
import { EventLog } from 'goethe/core'
import { manualClock } from 'goethe/testing'
import { workflows } from 'goethe/workflows'
import { MemoryLevel } from 'memory-level'

const clock = manualClock()
const log = await EventLog.open(new MemoryLevel(), { clock })
const flows = workflows(log, { welcome: () => 1, report: () => 2, fulfil: () => 3 })

//#region
// In the write of an append, or in `schedule` of a decision.
const start = flows.starting('fulfil', 'fulfil-17', { order: 17, seat: '12A' })
await log.append('orders', { type: 'Placed' }, { schedule: [start] })

// From events, including those of a cron pattern.
await log.schedule('nights', { type: 'Night' }, { key: 'report', cron: '0 2 * * *' })
const worker = await flows.work({
  on: {
    users: ({ type, id, data }) =>
      type === 'Joined' ? ['welcome', `welcome-${id}`, data] : undefined,
    nights: () => ['report', 'report', undefined, { reuse: 'ended' }], // never two at once
  },
  from: 'end', // no welcome for those who joined before the first deployment
})
//#endregion

await log.append('users', { type: 'Joined', data: {} })
await worker.idle()
clock.advance(7_200_000)
await worker.idle()
const { runs } = await flows.list({ state: 'completed' })
console.log(runs.map(({ workflow }) => workflow).sort((a, b) => a.localeCompare(b))) //=> [ 'fulfil', 'report', 'welcome' ]
await worker.close()
await log.close()
