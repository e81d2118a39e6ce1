//#region
import { openLog } from 'goethe'

// Each of these calls could be in a process of its own.
const web = await openLog('./my-log', { shared: true })
const worker = await openLog('./my-log', { shared: true })
console.log(web.isOwner, worker.isOwner) //=> true false

await web.append('orders', 'Faust')
await web.close() // the other one takes over
await worker.append('orders', 'Egmont')
console.log((await worker.read('orders').toArray()).length, worker.isOwner) //=> 2 true
await worker.close()
//#endregion
