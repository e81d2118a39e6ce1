//#region
import { rm } from 'node:fs/promises'
import { pathToFileURL } from 'node:url'
import { openLog } from 'goethe'

const bucket = pathToFileURL('./my-bucket').href // or 's3://company/orders'
const log = await openLog('./my-log', { bucket })
await log.append('orders', 'Faust')
await log.bucket.flush() // the bucket has all earlier writes
await log.close()

await rm('./my-log', { recursive: true }) // the disk is lost
const restored = await openLog('./my-log', { bucket })
console.log((await restored.read('orders').toArray()).length) //=> 1
await restored.close()
//#endregion
