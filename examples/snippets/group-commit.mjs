import { openLog } from 'goethe'

const log = await openLog('./my-log')

//#region
// These appends share their syncs.
const items = ['Faust', 'Egmont', 'Stella']
const receipts = await Promise.all(items.map((item) => log.append('orders', item)))
console.log(receipts.map(({ lastSequence }) => lastSequence)) //=> [ 1, 2, 3 ]
//#endregion

await log.close()
