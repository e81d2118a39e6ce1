//#region
import { cp } from 'node:fs/promises'
import { openLog } from 'goethe'

await (await openLog('./my-log')).close()
await cp('./my-log', './my-copy', { recursive: true })

const log = await openLog('./my-log')
await log.append('orders', 'Faust')
const { point } = await log.history()
console.log((await log.history({ includes: point })).includes) //=> true
await log.close()

const copy = await openLog('./my-copy')
await copy.append('orders', 'Egmont')
console.log((await copy.history({ includes: point })).includes) //=> false
await copy.close()
//#endregion
