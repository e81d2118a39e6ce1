import type { ConsumerOptions, EventLogApi } from '@goethe/core/internal/api'
import { describe, expect, test, vi } from 'vitest'
import { problemsOf } from '../../tests-support/exports.js'
import { entriesUnderLock } from '../../tests-support/locked-work.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { nextOf, patiently } from '../../tests-support/workers.js'

const length = 100

async function appendJobs(log: EventLogApi): Promise<void> {
  await log.append('jobs', [
    { type: 'first', payload: '' },
    ...Array<object>(length - 1).fill({ type: 'later', payload: '' }),
  ])
}

/** Turns all jobs into dead letters. */
async function bury(log: EventLogApi, options?: ConsumerOptions): Promise<void> {
  await appendJobs(log)
  const worker = log.consumer('jobs', 'worker', { maxAttempts: 3, deadLetter: 'dead', ...options })
  const deliveries = await Promise.all(Array.from({ length }, () => nextOf(worker)))
  await Promise.all(deliveries.map((delivery) => delivery.nack({ permanent: true })))
  await worker.close()
}

describe.skipIf(!hasPostgres)("the log's lock", () => {
  const database = useDatabase(['autovacuum=off'])

  /** Each case prepares a backlog, and returns the call to measure. */
  const cases: Record<string, (log: EventLogApi) => Promise<() => Promise<unknown>>> = {
    'a seek past dead letters': async (log) => {
      await bury(log)
      return () => log.cursor('dead', 'dead-letter-replay').seek('end')
    },
    'a commit past dead letters, with a hold': async (log) => {
      await bury(log)
      const [last] = await log.read('dead', { from: length }).toArray()
      return () => log.cursor('dead', 'dead-letter-replay', { hold: true }).commit(last!)
    },
    'the replay of a dead letter before many settled ones': async (log) => {
      await bury(log)
      await log.replayDeadLetters('dead', { match: { types: ['later'] } })
      return () => log.replayDeadLetters('dead')
    },
    'a trim of dead letters after a long one': async (log) => {
      await bury(log)
      await log.trim('dead', { before: length })
      return () => log.trim('dead', { before: length + 1 })
    },
    'the seek of a consumer with a hold': async (log) => {
      await appendJobs(log)
      const worker = log.consumer('jobs', 'worker', {
        hold: true,
        limitEach: { by: 'topic', concurrency: 1 },
      })
      await nextOf(worker)
      await worker.close()
      return () => log.cursor('jobs', 'worker').seek('end')
    },
    'the deletion of a topic with replays and the starts of a rate': async (log) => {
      await bury(log, { limitEach: { by: 'topic', count: length, perMs: 3_600_000 } })
      await log.replayDeadLetters('dead')
      // Otherwise the deletion would redact these in a bounded step, which this backlog is too short to tell apart.
      await log.cursor('dead', 'dead-letter-replay').delete()
      await log.trim('dead', { before: length + 1 })
      return () => log.deleteTopic('jobs')
    },
  }

  test.each(Object.entries(cases))('covers no pass over the backlog for %s', async (_, prepare) => {
    const log = await database.open()
    const tables = ['deliveries', 'letters', 'key_starts']
    expect(
      await entriesUnderLock(database.pool, log.schema, tables, await prepare(log)),
    ).toBeLessThan(10)
    expect(await problemsOf(log)).toEqual([])
  })

  test('covers a bounded number of producers in each step of a deletion', async () => {
    const log = await database.open()
    const { schema } = log
    await log.append('jobs', 'x', { producer: { id: 'first', sequence: 1 } })
    await database.pool.query(`
      insert into ${schema}.producers select topic, n, sequence, first_id, first_sequence, count, at
        from ${schema}.producers, generate_series(1, 5000) n`)
    const deletion = () => log.deleteTopic('jobs')
    expect(await entriesUnderLock(database.pool, schema, ['producers'], deletion)).toBeLessThan(
      4000,
    )
    expect((await database.pool.query(`select from ${schema}.producers`)).rowCount).toBe(0)
    expect(await log.topics()).toEqual([])
  })

  test.each([
    ['waits', false],
    ['runs', true],
  ])('covers a few entries for each redacted job of a lane whose first job %s', async (_, runs) => {
    const log = await database.open()
    const tags = ['customer:4']
    await log.append(
      'jobs',
      Array.from({ length }, () => ({ tags, payload: 'x' })),
    )
    // On its way to this job, the worker lines up all others.
    await log.append('jobs', 'last')
    const worker = log.consumer('jobs', 'worker', { orderBy: 'customer' })
    await nextOf(worker)
    await nextOf(worker)
    if (!runs) await worker.close()
    const redaction = () => log.redact('jobs', { match: { tags }, reason: 'asked', keepTags: [] })
    const entries = await entriesUnderLock(database.pool, log.schema, ['lanes'], redaction)
    expect(entries).toBeLessThan(3 * length)
    const blocked = await database.pool.query(
      `select from ${log.schema}.deliveries where blockers <> 0`,
    )
    expect([blocked.rowCount, await problemsOf(log)]).toEqual([0, []])
  })

  test('covers a bounded number of replays when a trim looks for a hold', async () => {
    const log = await database.open()
    const { schema } = log
    await log.append('jobs', 'x')
    await log.cursor('jobs', 'worker', { hold: true }).seek('end')
    const { id } = (await log.seek('jobs', 1))!
    await database.pool.query(`
      update ${schema}.topics set first_id = 1;
      insert into ${schema}.deliveries (cursor, id, topic, sequence, is_replay, rank)
        select number, ${id} - n, 'dead', n, true, n from ${schema}.cursors, generate_series(1, 12000) n`)
    const trim = () => log.trim('jobs', { before: 2 })
    expect(await entriesUnderLock(database.pool, schema, ['deliveries'], trim)).toBeLessThan(11_000)
  })

  test.each([
    ['stays free for a narrower', ['first'], 0],
    ['is taken for a wider', ['first', 'later', 'last'], 1],
  ])('%s query of a consumer with a hold', async (_, types, lockCount) => {
    const log = await database.open()
    const { schema } = log
    await appendJobs(log)
    const worker = log.consumer('jobs', 'worker', {
      hold: true,
      match: { types: ['first', 'later'] },
    })
    await nextOf(worker)
    const other = database.newPool({ max: 1 })
    await other.query(`begin; select from ${schema}.cursors for update`)
    await other.query(`update ${schema}.instances set query = $1`, [JSON.stringify([{ types }])])
    await other.query(`select ${schema}.gather_queries(c) from ${schema}.cursors c`)
    const locks = await other.query(
      `select from pg_locks where pid = pg_backend_pid() and classid = '${schema}.log'::regclass`,
    )
    await other.query('rollback')
    expect(locks.rowCount).toBe(lockCount)
  })

  const untilOneWaits = () =>
    vi.waitUntil(
      async () => (await database.pool.query('select from pg_locks where not granted')).rowCount,
      patiently,
    )

  test('stays free while a trim waits for a replay, which then holds its dead letter', async () => {
    const log = await database.open()
    await bury(log)
    const letter = {
      id: String((await log.seek('dead', 3))!.id),
      consumer: 'worker',
      topics: 'jobs',
    }
    const other = database.newPool({ max: 1 })
    await other.query('begin')
    await other.query(`select ${log.schema}.settle_letters($1)`, [
      { topic: 'dead', limit: 1, letters: [letter] },
    ])
    const trimmed = log.trim('dead', { before: length + 1 })
    await untilOneWaits()
    await log.append('jobs', 'meanwhile')
    await other.query('commit')
    expect(await trimmed).toMatchObject({ count: 2, heldBy: 'worker' })
  })

  test.each([
    ['its caller removes', true],
    ['another process keeps', false],
  ])(
    'lets an event pass the last step of a deletion, and %s it and the cursors',
    async (_, isCaller) => {
      const log = await database.open()
      const { schema } = log
      await log.append('jobs', 'early')
      await log.cursor('jobs', 'reader').seek('end')
      let request = { name: 'erasure', topics: { topic: 'jobs' }, isCaller }
      const step = async (operation: string): Promise<void> => {
        const { rows } = await database.pool.query(`select ${schema}.${operation}($1) as state`, [
          request,
        ])
        request = { ...request, ...rows[0].state }
      }
      await step('begin_erasure')
      await step('pass_waiting')
      const other = database.newPool({ max: 1 })
      await other.query(`begin; select from ${schema}.cursors for update`)
      const last = step('delete_events').catch((error: unknown) => error)
      await untilOneWaits()
      await log.append('jobs', 'late')
      await other.query('commit')
      expect(await last).toEqual(isCaller ? undefined : expect.objectContaining({ code: '40001' }))
      if (!isCaller) await step('delete_events')
      const { rows } = await database.pool.query(`select convert_from(payload, 'UTF8') as name
      from ${schema}.stored_events union all select consumer from ${schema}.cursors`)
      expect(rows.map(({ name }) => name)).toEqual(isCaller ? [] : ['late', 'reader'])
    },
  )
})
