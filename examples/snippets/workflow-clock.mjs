// @ts-nocheck
import { EventLog } from 'goethe/core'
import { manualClock } from 'goethe/testing'
import { workflows } from 'goethe/workflows'
import { MemoryLevel } from 'memory-level'

//#region
const mails = []
async function welcome(run, name) {
  await run.step('greet', () => mails.push(`Welcome, ${name}`))
  await run.sleep('pause', 3 * 86_400_000)
  await run.step('ask', () => mails.push('How do you like it?'))
}

const clock = manualClock()
const log = await EventLog.open(new MemoryLevel(), { clock })
const flows = workflows(log, { welcome })
const worker = await flows.work()

await flows.start('welcome', 'welcome-4', 'Lotte')
await worker.idle()
console.log(mails) //=> [ 'Welcome, Lotte' ]

clock.advance(3 * 86_400_000)
await worker.idle()
console.log(mails) //=> [ 'Welcome, Lotte', 'How do you like it?' ]
//#endregion

await worker.close()
await log.close()
