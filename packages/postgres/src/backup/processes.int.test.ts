import { describe, expect, test } from 'vitest'
import { answersOf, exportOf, move, problemsOf, sourceOf } from '../../tests-support/exports.js'
import { faultyPool, lostConnection } from '../../tests-support/faulty-pool.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { type PostgresLog, errorOfCommit } from '../index.js'

const code = (name: string) => ({ code: `GOETHE_${name}` })
const later = { key: 'k', delayMs: 3_600_000 }

describe.skipIf(!hasPostgres)('exports and imports beside other processes', () => {
  const database = useDatabase()

  async function filled(): Promise<PostgresLog & { schema: string }> {
    const log = await database.open()
    const events = ['1', '2', '3'].map((payload) => ({ payload, tags: ['t'] }))
    await log.append('a', events, { producer: { id: 'p', sequence: 1 } })
    await log.cursor('a', 'reader').seek(2)
    await log.schedule('a', 'later', later)
    return log
  }

  test('an incomplete import refuses the writes of every process, and none happens later', async () => {
    const [log, copy] = [await filled(), await database.open()]
    const other = await database.open({ schema: copy.schema })
    const chunks = await exportOf(log)
    await expect(copy.importFrom(sourceOf(chunks.slice(0, -1)))).rejects.toMatchObject(
      code('CORRUPT'),
    )
    const inTransaction = async (): Promise<void> => {
      const client = await database.pool.connect()
      await client.query('begin')
      await other.within(client).schedule('b', 'own', later)
      await client
        .query('commit')
        .catch((error: unknown) => Promise.reject(errorOfCommit(error)))
        .finally(() => client.release())
    }
    for (const write of [
      () => other.append('b', 'own'),
      () => other.cursor('a', 'own').seek('end'),
      () => other.trim('a', { before: 2 }),
      () => other.setRetention('a', { count: 1 }),
      () => other.deleteTopic('a'),
      () => other.redact('a', { match: { tags: ['t'] }, reason: 'asked', keepTags: [] }),
      () => other.reportProjection('a', 'list', { version: 1, state: 'ok' }),
      () => exportOf(other),
      inTransaction,
    ]) {
      await expect(write()).rejects.toMatchObject(code('IMPORT_INCOMPLETE'))
    }
    await other.importFrom(sourceOf(chunks))
    await copy.waitForErasure()
    expect(await answersOf(copy)).toEqual(await answersOf(log))
    expect((await copy.append('a', '4')).firstSequence).toBe(4)
  })

  test('a later import takes the log over', async () => {
    const [log, copy] = [await filled(), await database.open()]
    const other = await database.open({ schema: copy.schema })
    const chunks = await exportOf(log)
    async function* slowly(): AsyncGenerator<Uint8Array> {
      yield* chunks.slice(0, 3)
      await other.importFrom(sourceOf(chunks))
      yield* chunks.slice(3)
    }
    await expect(copy.importFrom(slowly())).rejects.toMatchObject(code('NOT_EMPTY'))
    expect(await answersOf(copy)).toEqual(await answersOf(log))
  })

  test('each step of an import may lose its answer', async () => {
    const pool = faultyPool(database.pool)
    const [log, copy] = [await filled(), await database.open({ holdScheduled: true }, pool)]
    let calls = 0
    pool.intercept = async (_text, run) => {
      const answer = await run()
      if (calls++ % 2 === 0) throw lostConnection()
      return answer
    }
    expect(await move(log, copy)).toMatchObject({ events: 3 })
    pool.intercept = (_text, run) => run()
    expect(await answersOf(copy)).toEqual(await answersOf(log))
  })

  test.each<[string, (log: PostgresLog) => Promise<unknown>]>([
    ['moved a cursor', (log) => log.cursor('a', 'reader').seek('end')],
    ['scheduled an event', (log) => log.schedule('b', 'own', later)],
    ['deleted a topic', (log) => log.deleteTopic('plain')],
    [
      'removed events by its own retention',
      (log) => log.setRetention('plain', { count: 1 }).then(() => log.enforceRetention()),
    ],
  ])('a copy that has %s refuses an increment, and stays writable', async (_, change) => {
    const [log, copy] = [await filled(), await database.open()]
    await log.append('plain', ['1', '2'])
    const { point: since } = await move(log, copy)
    await change(copy)
    await log.append('a', '4')
    const before = await answersOf(copy)
    await expect(move(log, copy, { since })).rejects.toMatchObject(code('NOT_EMPTY'))
    expect(await answersOf(copy)).toEqual(before)
    await copy.append('a', 'own')
  })

  test('an export shows one moment', async () => {
    const [log, copy] = [await filled(), await database.open()]
    const before = await answersOf(log)
    const chunks: Uint8Array[] = []
    await log.exportTo(async (chunk) => {
      if (chunks.push(chunk) === 1) await log.deleteTopic('a')
      await log.append('a', 'meanwhile')
    })
    await copy.importFrom(sourceOf(chunks))
    expect(await answersOf(copy)).toEqual(before)
  })

  test('an export has the events without a mark, and marks them', async () => {
    const log = await filled()
    await database.pool.query(`delete from ${log.schema}.marks where id > 0`)
    expect(await log.exportTo(() => undefined)).toMatchObject({ events: 3 })
    expect(await log.read('a').toArray()).toHaveLength(3)
  })

  test('an export gives its connection back if that breaks, or if the log closes', async () => {
    const { schema } = await filled()
    const pool = database.newPool({ max: 1, application_name: 'exporter' })
    const log = await database.open({ schema }, pool)
    const cut = `select pg_terminate_backend(pid, 10000) from pg_stat_activity where application_name = 'exporter'`
    await expect(log.exportTo(() => database.pool.query(cut))).rejects.toMatchObject(
      code('UNAVAILABLE'),
    )
    await expect(log.exportTo(() => log.close())).rejects.toMatchObject(code('CLOSED'))
    const { rows } = await pool.query('show transaction_read_only')
    expect(rows).toEqual([{ transaction_read_only: 'off' }])
  })

  test.each([
    ['delete from $.stored_events where sequence = 2', 'follows the sequence 1'],
    ["update $.stored_events set payload = 'long' where sequence = 2", 'was stored with 1'],
    ['delete from $.tags', 'missing in the index'],
    ["insert into $.tags values ('t', 5)", 'which is gone'],
    ['delete from $.topics', 'does not belong'],
    ['delete from $.stored_events', 'has no event'],
    ['delete from $.stored_events where sequence = 3', "Producer 'p'"],
    ['update $.cursors set read_sequence = 9', 'beyond the last event'],
  ])('verify notices: %s', async (damage, message) => {
    const log = await filled()
    await database.pool.query(damage.replace('$', log.schema))
    expect(await problemsOf(log)).toContainEqual(expect.stringContaining(message))
  })
})
