import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
for (let number = 1; number <= 25; number++) await log.append('chat', `message ${number}`)

//#region
// The last ten events, and then new ones.
const newest = await log.read('chat', { reverse: true, limit: 10 }).toArray()
const from = newest.at(-1)?.id ?? 'start'
for await (const event of log.read('chat', { from, follow: true })) {
  console.log(event.text()) //=> message 16
  break
}

// To know when you have caught up, read the stored events first, and follow after the last of them.
let after = 0n
for await (const event of log.read('chat')) after = event.id
await log.append('chat', 'caught up')
for await (const event of log.read('chat', { from: { after }, follow: true })) {
  console.log(event.text()) //=> caught up
  break
}
//#endregion
