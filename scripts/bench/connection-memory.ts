// Measures how much memory a connection of PostgreSQL keeps after it has served a log. It needs Linux.
//
//     npm run build && node scripts/bench/connection-memory.ts
//
// The figures are in docs/4-deploy/production.md.
import { readFileSync } from 'node:fs'
import { startTemporaryPostgres } from '../programs/temporary-postgres.ts'

/** PostgreSQL plans a statement anew for its first five runs, and only then keeps a plan. */
const rounds = 10
const logCount = 5

// The type check runs before the build.
const built = new URL('../../bundle/dist/postgres.js', import.meta.url)
const { createPool, openPostgresLog, upgradeSchema } = await import(built.href)

const server = await startTemporaryPostgres()
try {
  const schemas = Array.from({ length: logCount }, (_, at) => `log_${at}`)
  // Other connections create the logs, so that their scripts do not count.
  for (const schema of schemas) await upgradeSchema(server.address, { schema })
  await measure('fresh', [], appendAndRead)
  await measure('appends and reads of 1 log', schemas.slice(0, 1), appendAndRead)
  await measure('all work of 1 log', schemas.slice(0, 1), doAllWork)
  await measure(`all work of ${logCount} logs`, schemas, doAllWork)
} finally {
  server.stop()
}

/** Does the work of these logs on one new connection, and prints the private memory of its process. */
async function measure(title: string, schemas: string[], work: (log: any) => Promise<void>) {
  const pool = await createPool(server.address, { connectionsMax: 1 })
  const { pid } = await describeConnection(pool)
  for (const schema of schemas) {
    const log = await openPostgresLog(pool, { schema })
    for (let round = 0; round < rounds; round++) await work(log)
    await log.close()
  }
  const after = await describeConnection(pool)
  if (after.pid !== pid) throw new Error('The pool has replaced its connection; run this again')
  const [, kib] = /RssAnon:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? []
  console.log(`${(Number(kib) / 1024).toFixed(1).padStart(5)} MiB  ${title}, on ${after.version}`)
  await pool.end()
}

async function describeConnection(pool: any) {
  const { rows } = await pool.query(
    "select pg_backend_pid() as pid, current_setting('server_version') as version",
  )
  return rows[0]
}

async function appendAndRead(log: any) {
  await log.append('orders', { type: 'Placed', data: { item: 'Faust' }, tags: ['order:1'] })
  await log.read('orders', { match: { tags: ['order:1'] } }).toArray()
}

async function doAllWork(log: any) {
  await appendAndRead(log)
  await log.schedule('orders', { tags: ['order:2'] }, { key: 'reminder', delayMs: 0 })
  await log.appendDue()
  const limitEach = { by: 'order', concurrency: 1 }
  for (const [name, options] of Object.entries({ plain: {}, limited: { limitEach } })) {
    const worker = log.consumer('orders', name, options)
    const running = worker.run(() => {})
    await worker.idle()
    await Promise.all([worker.close(), running])
  }
  await log.cursors()
}
