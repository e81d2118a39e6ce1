//#region
import { openLog } from 'goethe'

const log = await openLog('./my-log')
await log.append('orders', [{ data: 'Faust' }, { data: 'Egmont' }, { data: 'Stella' }])

const cursor = log.cursor('orders', 'billing')
for await (const event of cursor.read({ limit: 2 })) {
  // Do the work first, and then commit.
  await cursor.commit(event)
}
console.log((await cursor.position())?.sequence) //=> 2
console.log(await cursor.lag(), 'to go') //=> 1 to go

// The next read continues there, also after a restart.
for await (const event of cursor.read()) {
  console.log(event.data) //=> Stella
  await cursor.commit(event)
}
await log.close()
//#endregion
