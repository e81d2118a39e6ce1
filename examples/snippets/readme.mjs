import { openLog } from 'goethe'

const log = await openLog('./my-log')
await log.append('orders', [{ data: 'Faust' }, { data: 'Egmont' }])

// An event can have its own time, however late it arrives, and a key against duplicates.
const late = { data: 'Stella', time: '2019-05-03', key: 'order-17' }
await log.append('orders', late)
await log.append('orders', late) // stores nothing, because the topic has this key

// Read a period, or seek the event that is nearest to a time.
const may = await log.read('orders', { since: '2019-05', until: '2019-06' }).toArray()
console.log(may.map(({ data }) => data)) //=> [ 'Stella' ]
const nearest = await log.seek('orders', '-1h', { nearest: 'closest' })
console.log(nearest?.data) //=> Faust

// A cursor continues after its last commit. So if you run this again, it gets Egmont.
const cursor = log.cursor('orders', 'billing')
for await (const event of cursor.read({ limit: 1 })) {
  console.log(event.data) //=> Faust
  await cursor.commit(event)
}
await log.close()
