import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

//#region
import { manualClock } from 'goethe/testing'

const clock = manualClock()
const log = await EventLog.open(new MemoryLevel(), { clock })
await log.schedule('mails', 'Hello', { key: 'greet', delayMs: 86_400_000 })

clock.advance(86_400_000)
await log.appendDue()
console.log((await log.describe('mails')).count) //=> 1
//#endregion

await log.close()
