import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
await log.append('sales', ['1', '2'])
const copy = await EventLog.open(new MemoryLevel())

//#region
import { createReadStream, createWriteStream } from 'node:fs'
import { Writable } from 'node:stream'

// Write a checksummed copy of the log as it is now. Appends continue meanwhile.
const sink = Writable.toWeb(createWriteStream('backup.goethe', { mode: 0o600 }))
const { lastId, events } = await log.exportTo(sink)
console.log(events, 'events saved') //=> 2 events saved

// To export only the changes later, pass the `point` of this result as `since`.

// Import into an empty log. Ids and sequences stay the same.
await copy.importFrom(createReadStream('backup.goethe'))
console.log(copy.status().lastId === lastId) //=> true

// Check that all stored data is intact and consistent.
for await (const step of copy.verify()) {
  if (step.type === 'problem') console.error(step.keyspace, step.topic, step.message)
}
//#endregion
