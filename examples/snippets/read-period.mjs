import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
for (const day of ['04-30', '05-31', '05-01', '06-01', '05-17'])
  await log.append('orders', day, { time: new Date(`2019-${day}`) })

//#region
// The orders of May, newest first, in pages of two.
const may = { since: '2019-05', until: '2019-06', reverse: true, limit: 2 }
const first = await log.read('orders', may).toArray()
console.log(first.map((event) => event.text())) //=> [ '05-31', '05-17' ]

const last = first.at(-1)
const second = await log.read('orders', { ...may, from: last && { before: last } }).toArray()
console.log(second.map((event) => event.text())) //=> [ '05-01' ]
//#endregion
