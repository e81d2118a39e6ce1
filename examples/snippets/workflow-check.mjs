// @ts-nocheck
import { EventLog } from 'goethe/core'
import { workflows } from 'goethe/workflows'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
const rest = (run) => run.sleep('rest', 86_400_000)
const earlier = workflows(log, { fulfil: rest })
const worker = await earlier.work()
await earlier.start('fulfil', 'fulfil-17')
await worker.idle()
await worker.close()

const audit = () => true

//#region
async function fulfil(run) {
  if (run.patched('audit')) await run.step('audit', audit) // false for runs that have passed this place
  await run.sleep('rest', 86_400_000)
}

const flows = workflows(log, { fulfil }) // the new code, without work()
for await (const { id, stop } of flows.check()) {
  console.error(id, stop)
  process.exitCode = 1
}
await log.close()
//#endregion

console.log(process.exitCode ?? 'fits') //=> fits
