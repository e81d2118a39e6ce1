// @ts-nocheck
import { errorOfCommit, openPostgresLog } from 'goethe/postgres'
import { Pool } from 'pg'

const pool = new Pool()
const log = await openPostgresLog(pool)
await pool.query("create table stock as select 'Faust' as item, 3 as count")

//#region
const client = await pool.connect()
try {
  await client.query('begin')
  await client.query('update stock set count = count - 1 where item = $1', ['Faust'])
  const events = log.within(client)
  const { receipt } = await events.append('order-17', { type: 'Placed' }, { expect: 'empty' })
  await events.schedule('mails', { data: { order: 17 } }, { key: 'order-17', delayMs: 0 })
  await client.query('commit') // the row, the event and the job, or none of them
  console.log((await receipt()).lastSequence) //=> 1
} catch (error) {
  await client.query('rollback')
  throw errorOfCommit(error) // GOETHE_CONFLICT if the order exists already
} finally {
  client.release()
}
//#endregion

await log.close()
await pool.end()
