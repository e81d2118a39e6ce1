// @ts-nocheck
import { errorOfCommit, openPostgresLog } from 'goethe/postgres'
import { Pool } from 'pg'

const ofLog = new Pool()
const log = await openPostgresLog(ofLog)
await ofLog.query("create table stock as select 'Faust' as item, 3 as count")
const pool = new Pool()

//#region
// Add these once, to the new pool. Without them, a restart of the database ends your process.
pool.on('error', (error) => console.error(error.message))
pool.on('connect', (client) => client.on('error', () => {}))

const client = await pool.connect()
try {
  await client.query('begin')
  await client.query('update stock set count = count - 1 where item = $1', ['Faust'])
  const events = log.within(client)
  const { receipt } = await events.append('order-17', { type: 'Placed' }, { expect: 'empty' })
  await events.append('mails', { data: { order: 17 } })
  await client.query('commit') // the row, the event and the job, or none of them
  console.log((await receipt()).lastSequence) //=> 1
} catch (error) {
  await client.query('rollback').catch(() => {}) // fails if the connection is lost
  throw errorOfCommit(error) // GOETHE_CONFLICT if the order exists already
} finally {
  client.release()
}
//#endregion

await log.close()
await Promise.all([pool.end(), ofLog.end()])
