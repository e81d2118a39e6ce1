import type { ConsumerOptions, EventLogApi } from '@goethe/core/engine'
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
      return () => log.trim('dead', { before: 'end' })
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
      await log.trim('dead', { before: 'end' })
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
    const trimmed = log.trim('dead', { before: 'end' })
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
