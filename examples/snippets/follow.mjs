import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
setTimeout(() => void log.append('orders', JSON.stringify('Faust')), 10)

// Read the stored events, then new ones as they come, without a gap or a duplicate.
const reader = log.read('orders', { follow: true })
for await (const event of reader) {
  console.log(event.json()) //=> Faust
  await reader.close() // ends the loop, as `break` does, but works from anywhere in the program
}
//#endregion
await log.close()
