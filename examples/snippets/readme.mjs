// @ts-nocheck: plain JavaScript, which knows no types of events
//#region
import { openLog } from 'goethe'

const log = await openLog('./my-log')
const tags = ['order:17']
await log.append('orders', { type: 'OrderPlaced', data: { item: 'Faust' }, tags })
const [placed] = await log.read('*', { match: { tags } }).toArray() // by tag, in all topics
console.log(placed.type, placed.data) //=> OrderPlaced { item: 'Faust' }
const unless = { match: { tags }, in: '*', after: placed.id } // refuse if the order has changed
await log.append('shipping', { type: 'OrderShipped', tags }, { unless })
await log.close()
//#endregion
