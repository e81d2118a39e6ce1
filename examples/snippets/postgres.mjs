// @ts-nocheck
//#region
import { openPostgresLog } from 'goethe/postgres'
import { Pool } from 'pg'

const pool = new Pool({ connectionString: process.env.DATABASE_URL })
const log = await openPostgresLog(pool) // in every process, on any machine

await log.append('orders', { type: 'OrderPlaced', data: { item: 'Faust' } })
const [first] = await log.read('orders').toArray()
console.log(first.data) //=> { item: 'Faust' }

await log.close()
await pool.end()
//#endregion
