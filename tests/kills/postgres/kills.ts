/** Runs the rounds on a server of its own. */
import assert from 'node:assert/strict'
import { type PostgresLog, openPostgresLog } from '@goethe/postgres'
import { tempFolder } from '../../../packages/core/tests-support/temp-folder.js'
import { queryOnce } from '../../../packages/postgres/tests-support/connections.js'
import {
  PostgresServer,
  hasPostgres,
} from '../../../packages/postgres/tests-support/postgres-server.js'
import { ofType } from '../reports.js'
import { Faults } from './faults.js'
import { judge } from './judge.js'
import { topics, ways } from './reports.js'
import { Workers, processCount } from './workers.js'

/** The server rarely writes a commit that nobody waits for, so that a crash takes as much as it may. */
const settings = ['fsync=on', 'wal_writer_delay=10s']

/** Resolves with a summary. Rejects if a promise is broken. */
export async function killAndCheck(rounds: number): Promise<string> {
  assert.ok(hasPostgres, "Install Debian's package postgresql, or set GOETHE_TEST_POSTGRES_BIN")
  await using folder = await tempFolder()
  await using server = await PostgresServer.start(settings)
  await queryOnce(server, 'create table own_rows (text text primary key)')
  await using workers = new Workers(folder.path)
  const fill = (): void => workers.fill(processCount, (name) => ({ name, address: server.address }))
  fill()
  // A process that only judges must not do the work of the others.
  await using log = await openPostgresLog(server.address, {
    deadlineMs: 300_000,
    holdScheduled: true,
  })
  const faults = new Faults(server, workers)
  await workers.progress()
  for (let round = 0; round < rounds; round++) {
    const { point } = await log.history()
    await faults.cause(round)
    fill()
    await workers.progress()
    assert.ok((await log.history({ includes: point })).includes, 'A fault has begun a new history')
    if (round % 10 === 9) console.error(`${round + 1} of ${rounds} rounds`)
  }
  await finish(workers, server, log)

  const reports = workers.reports()
  const stored = await log.read(topics).toArray()
  const rows = await queryOnce<{ text: string }>(server, 'select text from own_rows')
  judge(
    reports,
    stored,
    rows.map(({ text }) => text),
  )
  const ids = new Set(stored.map(({ id }) => String(id)))
  const takenBack = faults.unmarkedIds.filter((id) => !ids.has(id)).length
  const { kills, pauses, crashes } = faults.counts
  return (
    `${rounds} rounds (kills: ${kills}, pauses: ${pauses}, crashes of the database: ${crashes}): ` +
    `${ofType(reports, 'wrote').length} writes acknowledged, ${ofType(reports, 'refused').length} refused or rolled back, ` +
    `${stored.length} events stored, ${rows.length} transactions, ${ofType(reports, 'received').length} deliveries, ` +
    `0 lost, 0 doubled, 0 out of order. Crashes took back at least ` +
    `${takenBack} unacknowledged events, and no process had seen one.`
  )
}

/** Ends the writes, and lets the processes finish their work. */
async function finish(workers: Workers, server: PostgresServer, log: PostgresLog): Promise<void> {
  await workers.until('a write of each way has succeeded', (reports) => {
    const used = new Set(ofType(reports, 'wrote').map(({ way }) => way))
    return used.size === ways.length
  })
  await workers.stopWriting()
  await workers.until(
    'no scheduled event waits',
    async () => (await queryOnce(server, 'select from goethe.waiting')).length === 0,
  )
  const lastId = String((await log.read(topics, { reverse: true, limit: 1 }).toArray())[0]!.id)
  await workers.until('each reader has the last event', (reports) => {
    const atEnd = ofType(reports, 'read').filter(({ event }) => event.id === lastId)
    return atEnd.length === workers.running.length
  })
  await workers.until('the consumer has no lag', async () => (await log.cursors())[0]!.lag === 0)
  await workers.end()
}
