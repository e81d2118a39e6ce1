import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

for (const cents of [100, 250, 300]) await log.append('sales', JSON.stringify({ cents }))

//#region
// A cursor stores under a name how far a reader has come.
const cursor = log.cursor('sales', 'accounting')
for await (const event of cursor.read({ limit: 2 })) {
  await cursor.commit(event)
}
console.log(await cursor.lag(), 'to go') //=> 1 to go
for await (const event of cursor.read()) {
  console.log(event.sequence) //=> 3
  await cursor.commit(event)
}
//#endregion
