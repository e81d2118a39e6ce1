import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
await log.append('orders', ['Faust', 'Egmont', 'Stella'])

//#region
// Pagination: continue after the last id of a page.
const page = await log.read('orders', { limit: 2 }).toArray()
const after = page.at(-1)?.id ?? 0n
const [next] = await log.read('orders', { from: { after }, limit: 2 }).toArray()
console.log(next?.text()) //=> Stella

// Backwards, newest first.
const [previous] = await log.read('orders', { from: { before: after }, limit: 2 }).toArray()
console.log(previous?.text()) //=> Faust

// A subscription: stored events, then new ones, without a gap or a duplicate.
for await (const event of log.read('orders', { follow: true })) {
  console.log(event.text()) //=> Faust
  break
}
//#endregion
