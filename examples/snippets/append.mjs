import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
// Plain events are text or bytes, without type, tags and metadata.
const receipt = await log.append('orders', ['Faust', 'Egmont'])
console.log(receipt.firstSequence, receipt.lastSequence) //=> 1 2

await log.appendAll([
  { topic: 'orders', payloads: 'Stella' },
  { topic: 'invoices', payloads: { type: 'Billed', data: { cents: 1200 } } },
])
//#endregion
