// @ts-nocheck
import { EventLog, PermanentError } from 'goethe/core'
import { workflowRuns, workflows } from 'goethe/workflows'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
let hasPaper = false
function print() {
  if (!hasPaper) throw new PermanentError('No paper')
}
const invoice = (run) => run.step('print', print)
async function fulfil(run) {
  try {
    await run.step('ticket', print)
  } catch (error) {
    await run.append('release', 'seats', { type: 'Released' })
    throw error
  }
}
const flows = workflows(log, { fulfil, invoice }, { onFailure() {} })
const worker = await flows.work()
await flows.start('fulfil', 'fulfil-17')
await flows.start('invoice', 'invoice-16')
await worker.idle()
hasPaper = true

//#region
const runs = workflowRuns(log)
let after
do {
  const page = await runs.list({ state: 'failed', after })
  for (const { id, parent } of page.runs) {
    if (!parent) await runs.retry(id).catch(() => console.log(`Check ${id}`)) //=> Check fulfil-17
  }
  after = page.next
} while (after)
//#endregion

await flows.result('invoice-16')
console.log((await runs.describe('fulfil-17')).state) //=> failed
await worker.close()
await log.close()
