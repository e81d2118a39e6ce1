import { openLog } from 'goethe'

const log = await openLog('./my-log')
const once = { idempotencyKey: 'request-17' }

await log.append('ledger', { type: 'Paid', data: 350 }, once)
const again = await log.append('ledger', { type: 'Paid', data: 350 }, once)
console.log(again.lastSequence, again.repeated) //=> 1 true

const other = log.append('ledger', { type: 'Paid', data: 999 }, once)
await other.catch((error) => console.log(error.code)) //=> GOETHE_CONFLICT
await log.close()
