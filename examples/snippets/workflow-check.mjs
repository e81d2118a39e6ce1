// @ts-nocheck
import { EventLog } from 'goethe/core'
import { workflows } from 'goethe/workflows'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
const rest = (run) => run.sleep('rest', 86_400_000)
const earlier = workflows(log, { fulfil: rest }, { strict: true })
const worker = await earlier.work()
await earlier.start('fulfil', 'fulfil-17')
await worker.idle()
await worker.close()

async function fulfil(run) {
  await run.step('audit', () => true)
  await rest(run)
}

//#region
const flows = workflows(log, { fulfil }, { strict: true }) // the new code, without work()
let atRisk = 0
for await (const { id, stop, doubt, added, dropped } of flows.check()) {
  if (stop || doubt || (added.length > 0 && dropped.length > 0)) atRisk++
  console.log(id, stop ?? doubt ?? { added, dropped }) //=> fulfil-17 { added: [ 'audit' ], dropped: [] }
}
await log.close()
if (atRisk > 0) throw new Error(`This release could harm ${atRisk} runs`)
//#endregion
