import { openLog } from 'goethe'

const log = await openLog('./my-log')
await log.append('orders', [{ data: 'Faust' }, { data: 'Egmont' }])

// Read from a time, or seek the event that is nearest to it.
const anHourAgo = new Date(Date.now() - 3_600_000)
const recent = await log.read('orders', { from: anHourAgo }).toArray()
console.log(recent.map(({ data }) => data)) //=> [ 'Faust', 'Egmont' ]
const nearest = await log.seek('orders', anHourAgo, { nearest: 'closest' })
console.log(nearest?.data) //=> Faust

// A cursor continues after its last commit. Run this again, and you get Egmont.
const cursor = log.cursor('orders', 'billing')
for await (const event of cursor.read({ limit: 1 })) {
  console.log(event.data) //=> Faust
  await cursor.commit(event)
}
await log.close()
