// Three box offices, each a process, sell the same seats from one log. One of them is killed on the way.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { openPostgresLog } from 'goethe/postgres'
import { Pool } from 'pg'

const offices = ['Weimar', 'Jena', 'Erfurt']
const seatCount = 300

/**
 * Works in a new schema, which it drops at the end. Resolves to whether each seat was sold and mailed once.
 *
 * @param {string} address
 */
export async function showThreeProcesses(address) {
  const schema = `goethe_demo_${Date.now()}`
  const log = await openPostgresLog(address, { schema })
  const pool = new Pool({ connectionString: address })
  pool.on('error', (error) => console.error(error.message))
  const processes = offices.map((office) =>
    fork(new URL('box-office.mjs', import.meta.url), [office, schema, String(seatCount)], {
      env: { ...process.env, DATABASE_URL: address },
    }),
  )
  const exits = processes.map((child) => once(child, 'exit'))
  try {
    console.log(
      `Three processes each try to sell the same ${seatCount} seats, and share the mails.`,
    )
    await log.read('bookings', { follow: true, limit: seatCount / 2 }).toArray()
    processes[0]?.kill('SIGKILL')
    console.log(
      `Half of them are sold. ${offices[0]} was killed; its mails go to the others within 30 seconds.`,
    )
    await log.read('mails', { follow: true, limit: seatCount }).toArray()
    await log.consumer('bookings', 'mailer').idle()

    const query = `select topic, coalesce(data, metadata)->>'office' as office, count(*)::int
from ${schema}.events group by 1, 2 order by 1, 2`
    console.log(`\n${query}`)
    console.table((await pool.query(query)).rows)

    const isRight =
      (await hasEachSeatOnce(log, 'bookings')) && (await hasEachSeatOnce(log, 'mails'))
    console.log(
      isRight ? 'Each seat was sold once, and mailed once.' : 'A seat is missing or doubled.',
    )
    return isRight
  } finally {
    for (const child of processes) child.kill()
    await Promise.all([...exits, log.close()])
    await pool.query(`drop schema ${schema} cascade`)
    await pool.end()
  }
}

/**
 * @param {import('goethe/postgres').PostgresLog} log
 * @param {string} topic
 */
async function hasEachSeatOnce(log, topic) {
  const seats = (await log.read(topic).toArray()).map(({ tags }) => tags[0])
  return seats.length === seatCount && new Set(seats).size === seatCount
}
