// @ts-nocheck: plain JavaScript, which knows no types of events
//#region
import { decide, openLog } from 'goethe'

const log = await openLog('./my-log')
const tags = ['order:17']
await log.append('orders', { type: 'OrderPlaced', data: { item: 'Faust' }, tags })
const [placed] = await log.read('*', { match: { tags } }).toArray() // by tag, in all topics
console.log(placed.type, placed.data) //=> OrderPlaced { item: 'Faust' }
// Ship it once, however many programs try: decide() runs again if the order has changed.
const status = { match: { tags }, initial: () => 'new', evolve: (_, event) => event.type }
await decide(log, 'orders', status, (now) => (now === 'OrderPlaced' ? { type: 'Sent', tags } : []))
await log.close()
//#endregion
