import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

for (const [day, item] of [
  ['2026-01-10', 'Faust'],
  ['2026-02-10', 'Egmont'],
  ['2026-03-10', 'Iphigenie'],
]) {
  await log.append('orders', JSON.stringify(item), { time: new Date(String(day)) })
}

//#region
// Read from a point in time. The first event is the one at that time, or the next one after it.
for await (const event of log.read('orders', { from: new Date('2026-02-01') })) {
  console.log(event.json(), event.time.toISOString().slice(0, 10))
}
//=> Egmont 2026-02-10
//=> Iphigenie 2026-03-10

// Read the newest event first, or from a sequence up to a time.
const [last] = await log.read('orders', { reverse: true, limit: 1 }).toArray()
console.log(last?.json()) //=> Iphigenie
const second = await log.read('orders', { from: 2, to: new Date('2026-03-01') }).toArray()
console.log(second.length) //=> 1

// Find the event that is closest to a time.
const closest = await log.seek('orders', new Date('2026-02-20'), { nearest: 'closest' })
console.log(closest?.json()) //=> Egmont

// Read all topics in the order of their events, in batches, or all topics with the same prefix.
for await (const events of log.read('*').batches()) {
  console.log(events.length) //=> 3
}
for await (const event of log.read({ prefix: 'ord' }, { limit: 1 })) {
  console.log(event.topic) //=> orders
}
//#endregion
