import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
// Append one event, or several that become visible together.
await log.append('orders', JSON.stringify({ item: 'Faust' }))
const receipt = await log.append('orders', [
  JSON.stringify({ item: 'Egmont' }),
  JSON.stringify({ item: 'Iphigenie' }),
])
console.log(receipt.firstSequence, receipt.lastSequence) //=> 2 3
console.log(receipt.lastId - receipt.firstId) //=> 1n

// Append to several topics, all or nothing.
await log.appendAll([
  { topic: 'orders', payloads: JSON.stringify({ item: 'Götz' }) },
  { topic: 'invoices', payloads: JSON.stringify({ item: 'Götz', cents: 1200 }) },
])
//#endregion
