// @ts-nocheck
//#region
import { openPostgresLog } from 'goethe/postgres'

const log = await openPostgresLog(process.env.DATABASE_URL) // in every process, on any machine

await log.append('orders', { type: 'OrderPlaced', data: { item: 'Faust' } })
const [first] = await log.read('orders').toArray()
console.log(first.data) //=> { item: 'Faust' }

await log.close()
//#endregion
