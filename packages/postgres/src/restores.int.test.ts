import type { Pool } from 'pg'
import { describe, expect, test } from 'vitest'
import { dumpOf, newDatabase, tablesOf } from '../tests-support/administration.js'
import { exportOf, problemsOf } from '../tests-support/exports.js'
import { hasPostgres } from '../tests-support/postgres-server.js'
import { useBareDatabase } from '../tests-support/test-database.js'
import { type PostgresLog, schemaSql } from './index.js'

describe.skipIf(!hasPostgres)('after a restore or a move', () => {
  const database = useBareDatabase()
  const job = (data: number) => ({ tags: ['customer:4'], data })
  const textsOf = async (log: PostgresLog, topic: string) =>
    (await log.read(topic).toArray()).map((event) => event.text())

  /** A log with a cursor, scheduled events, and an ordered consumer that has left the jobs 1 and 2 unfinished. */
  async function usedLog() {
    const log = await database.open({ holdScheduled: true })
    await log.append('jobs', [job(1), job(2)])
    await log.cursor('jobs', 'reader').seek('start')
    for (const key of ['a', 'b']) await log.schedule('mails', key, { key, at: new Date(1000) })
    const worker = log.consumer('jobs', 'mailer', { orderBy: 'customer' })
    for await (const delivery of worker) {
      await delivery.nack({ delayMs: 0 })
      break
    }
    await log.close()
    return log
  }

  /** Logical replication copies all rows, and leaves each sequence at its start. */
  async function replicate(schema: string): Promise<Pool> {
    const pool = await (await dumpOf(database, schema)).copy()
    await pool.query(`select setval(oid::regclass, 1, false) from pg_class where relkind = 'S'`)
    return pool
  }

  test.each(['an append', 'a transaction', 'a worker'])(
    'without its sequences, the log keeps its orders if %s comes first',
    async (first) => {
      const { schema } = await usedLog()
      const { rows } = await database.pool.query(
        `select last_value::int as used from ${schema}.numbers`,
      )
      const pool = await replicate(schema)
      const log = await database.open({ schema }, pool)
      const worker = log.consumer('jobs', 'mailer', { orderBy: 'customer' })
      const handled: unknown[] = []
      const run = () => worker.run(({ data }) => void handled.push(data), { concurrency: 4 })
      const early = first === 'a worker' ? run() : undefined
      if (early) await worker.idle()
      if (first === 'a transaction') {
        const client = await pool.connect()
        await client.query('begin')
        await log.within(client).schedule('mails', 'c', { key: 'c', at: new Date(1000) })
        await client.query('commit').finally(() => client.release())
      } else {
        await log.schedule('mails', 'c', { key: 'c', at: new Date(1000) })
      }
      await log.append('jobs', [job(3), job(4)])
      const running = early ?? run()
      await worker.idle()
      await worker.close()
      await running
      await log.appendDue()
      expect(handled).toEqual([1, 2, 3, 4])
      expect(await textsOf(log, 'mails')).toEqual(['a', 'b', 'c'])
      // No number of the old server comes again, because it may be the session of a reader that is fenced.
      const sessions = await pool.query(`select max(last_use)::int as last from ${schema}.cursors`)
      expect(sessions.rows[0].last).toBeGreaterThan(rows[0].used)
    },
  )

  test('data that were loaded over the first rows of a new log are refused, and the advice mends it', async () => {
    const { schema, id } = await usedLog()
    const dump = await dumpOf(database, schema, ['--data-only'])
    const connectionString = await newDatabase(database)
    const pool = database.newPool({ connectionString })
    await pool.query(schemaSql({ schema }))
    await expect(dump.restoreDespiteErrors(connectionString)).rejects.toThrow('duplicate key')
    // The next migration must not hide it.
    await pool.query(schemaSql({ schema }))
    await expect(database.open({ schema }, pool)).rejects.toMatchObject({
      code: 'GOETHE_INVALID_STORE',
      message: expect.stringContaining('Truncate all its tables'),
    })

    await pool.query(`truncate ${(await tablesOf(pool, schema)).join()}`)
    await dump.restore([], connectionString)
    const log = await database.open({ schema }, pool)
    expect([log.id, await textsOf(log, 'jobs')]).toEqual([id, ['1', '2']])
  })

  test('a running process reports data that were loaded over its first rows', async () => {
    const { schema } = await usedLog()
    const dump = await dumpOf(database, schema, ['--data-only'])
    const connectionString = await newDatabase(database)
    const pool = database.newPool({ connectionString })
    const log = await database.open({ schema, holdScheduled: true }, pool)
    const errors: string[] = []
    log.on('error', ({ message }) => errors.push(message))
    await expect(dump.restoreDespiteErrors(connectionString)).rejects.toThrow('duplicate key')
    await pool.query(`update ${schema}.log set tidied_at = now() - interval '1 hour'`)
    await log.appendDue()
    await expect.poll(() => errors.join()).toContain('Truncate all its tables')
  })

  test('a logical move into a schema that had another id keeps the id of the log', async () => {
    const { schema, id } = await usedLog()
    const pool = await replicate(schema)
    await pool.query(`select setval('${schema}.id_high', 1), setval('${schema}.id_low', 2)`)
    const log = await database.open({ schema }, pool)
    expect([log.id, (await log.append('jobs', 'x')).firstSequence]).toEqual([id, 3])
  })

  test('the log knows each of its sequences', async () => {
    const { schema } = await database.open()
    const { rows } = await database.pool.query(
      'select sequencename as name from pg_sequences where schemaname = $1 order by 1',
      [schema],
    )
    // restores.sql moves them on, and admission.sql sets the id. No row of `staged` outlives its transaction.
    // The numbers of `pending` count only within a round, and the first append of a span ends the round.
    expect(rows.map(({ name }) => name)).toEqual([
      'changes_number_seq',
      'id_high',
      'id_low',
      'marks_number_seq',
      'numbers',
      'pending_number_seq',
      'staged_number_seq',
      'waiting_number_seq',
    ])
  })

  test.each(['truncate', 'delete from'])(
    'older data in the same tables begin a new history, after %s',
    async (empty) => {
      const log = await database.open()
      await log.append('orders', 'Monday')
      const { point: monday } = await log.history()
      const dump = await dumpOf(database, log.schema)
      await log.append('orders', 'Tuesday')
      const { point: tuesday } = await log.history()
      await log.close()
      const tables = await tablesOf(database.pool, log.schema)
      await database.pool.query(tables.map((table) => `${empty} ${table}`).join(';'))
      await dump.restore(['--data-only'])

      const restored = await database.open({ schema: log.schema })
      await restored.append('orders', 'Wednesday')
      expect((await restored.history({ includes: monday })).includes).toBe(true)
      expect((await restored.history({ includes: tuesday })).includes).toBe(false)
    },
  )

  /** Leaves the rows as a restore does that has skipped some: the span is no longer the one that the log has written. */
  async function withoutRows(schema: string, rows: string): Promise<PostgresLog> {
    await database.pool.query(
      `delete from ${schema}.${rows}; update ${schema}.spans set name = name`,
    )
    return await database.open({ schema, holdScheduled: true })
  }

  test.each([
    ['stored_events', ''],
    ['stored_events', 'where sequence = 2'],
    ['topics', ''],
    ['tags', ''],
    ['lanes', ''],
    ['deliveries', ''],
  ])('the log refuses changes without the rows of %s %s', async (table, condition) => {
    const { schema } = await usedLog()
    const log = await withoutRows(schema, `${table} ${condition}`)
    const refusal = {
      code: 'GOETHE_INVALID_STORE',
      message: expect.stringContaining(`"${table}" lacks rows`),
    }
    await expect(log.append('jobs', job(3))).rejects.toMatchObject(refusal)
    await expect(log.consumer('jobs', 'mailer').run(() => undefined)).rejects.toMatchObject(refusal)
    if (table === 'stored_events') await expect(log.history()).rejects.toMatchObject(refusal)
    // An operator can still save the rest.
    expect(await exportOf(log)).not.toEqual([])
    const isVerified = table !== 'lanes' && table !== 'deliveries'
    if (isVerified) expect(await problemsOf(log)).not.toEqual([])
  })

  test('the log notices at once if only its events are truncated', async () => {
    const log = await database.open()
    await log.append('orders', 'Faust')
    await database.pool.query(`truncate ${log.schema}.stored_events`)
    await expect(log.append('other', 'x')).rejects.toMatchObject({ code: 'GOETHE_INVALID_STORE' })
  })

  test.each(['marks', 'spans', 'changes', 'retention_clock', 'calls'])(
    'the log goes on without the rows of %s',
    async (table) => {
      const { schema } = await usedLog()
      const log = await withoutRows(schema, table)
      await log.append('jobs', job(3), { expect: 2 })
      await log.enforceRetention()
      expect(await textsOf(log, 'jobs')).toEqual(['1', '2', '3'])
    },
  )

  test('the log does not take trims and deletions of its last events for a partial restore', async () => {
    const log = await database.open()
    const afterRestart = async () => {
      await database.pool.query(`update ${log.schema}.spans set name = name`)
      await log.history()
      await log.cursor('other', 'reader').seek('start')
    }
    await log.append('trimmed', 'x')
    await log.trim('trimmed', { before: 2 })
    await afterRestart()
    await log.append('deleted', 'x')
    await log.deleteTopic('deleted')
    await afterRestart()
    await database.pool.query(`select ${log.schema}.forget_deletions($1)`, [
      { before: String(2n ** 62n) },
    ])
    await afterRestart()
    expect(await log.append('trimmed', 'y')).toMatchObject({ firstSequence: 2 })
  })
})
