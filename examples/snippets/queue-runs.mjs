// @ts-nocheck
import { EventLog } from 'goethe/core'
import { workflows } from 'goethe/workflows'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
function render(user, { progress }) {
  progress(100)
  return `${user}.pdf`
}

//#region
const report = (run, user) =>
  run.step('render', ({ progress, signal }) => render(user, { progress, signal }), {
    maxAttempts: 12,
  })
const flows = workflows(log, { report }, { keepMs: 86_400_000 })

// The id is unique until its run has ended.
const add = (user, options) =>
  flows.start('report', `report-${user}`, user, { reuse: 'ended', ...options })
console.log(await add('lotte'), await add('lotte')) //=> true false
console.log((await flows.describe('report-lotte')).isQueued) //=> true

await add('albert', { delayMs: 60_000 })
await flows.cancel('report-albert')

const worker = await flows.work({ concurrency: 4 })
console.log(await flows.result('report-lotte')) //=> lotte.pdf
const { state, progress } = await flows.describe('report-lotte')
console.log(state, progress) //=> completed 100

console.log((await flows.counts()).completed) //=> 1
console.log((await flows.list({ state: 'completed' })).runs[0].id) //=> report-lotte
console.log(await add('lotte')) //=> true
//#endregion
await worker.idle()
console.log((await flows.describe('report-albert')).state) //=> cancelled
await worker.close()
await log.close()
