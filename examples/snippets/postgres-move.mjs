// @ts-nocheck
import { createReadStream, createWriteStream } from 'node:fs'
import { Writable } from 'node:stream'
import { openLog } from 'goethe'
import { openPostgresLog } from 'goethe/postgres'
import { Pool } from 'pg'

const pool = new Pool({ connectionString: process.env.DATABASE_URL })
const from = await openLog('./my-log')
await from.append('orders', 'Faust')

//#region
const to = await openPostgresLog(pool, { holdScheduled: true })

async function copy(file, options) {
  await from.exportTo(Writable.toWeb(createWriteStream(file)), options)
  return await to.importFrom(createReadStream(file))
}

const { point } = await copy('full.goethe') // the application goes on meanwhile
await from.append('orders', 'Egmont')

// Now stop everything that writes to the old log, also its consumers.
const { events } = await copy('rest.goethe', { since: point })
console.log(events, 'event came with the rest') //=> 1 event came with the rest

for await (const step of to.verify()) {
  if (step.type === 'problem') console.error(step.message)
}
await Promise.all([from.close(), to.close()])
//#endregion
await pool.end()
