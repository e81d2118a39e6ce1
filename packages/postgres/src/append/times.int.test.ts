import type { AppendEntry } from '@goethe/core/internal/api'
import { dateOf } from '@goethe/core/internal/basics'
import { silenceWarnings } from '@goethe/core/internal/warnings'
import { manualClock } from '@goethe/core/testing'
import type { PoolClient } from 'pg'
import { describe, expect, onTestFinished, test } from 'vitest'
import { problemsOf } from '../../tests-support/exports.js'
import { afterCommit, begin, commit } from '../../tests-support/pending.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { may, textsOf } from '../../tests-support/times.js'
import { nextOf } from '../../tests-support/workers.js'
import type { PostgresLog } from '../index.js'

const start = 1_800_000_000_000_000_000n
const secondNs = 1_000_000_000n
const yearNs = 365n * 86_400n * secondNs

describe.skipIf(!hasPostgres)('the times of appends', () => {
  const database = useDatabase()

  const open = async (clock = manualClock(start)) => {
    onTestFinished(silenceWarnings('GOETHE_CLOCK_BEHIND'))
    return await database.open({ clock, holdScheduled: true })
  }
  const rowsOf = async ({ schema }: { schema: string }, ...queries: string[]) =>
    Promise.all(
      queries.map(async (query) => {
        const text = `select t::text from (${query.replace('from ', `from ${schema}.`)}) t order by 1`
        return (await database.pool.query(text)).rows
      }),
    )
  const inTransaction = async (stage: (client: PoolClient) => Promise<{ receipt(): unknown }>) => {
    const client = await begin(database.pool)
    const { receipt } = await stage(client)
    await commit(client)
    await receipt()
  }

  test('one by one, in a batch and in a transaction, they store the same rows', async () => {
    const entry = (topic: string, time: AppendEntry['time'], count = 1): AppendEntry => ({
      topic,
      payloads: Array.from({ length: count }, (_, n) => ({ type: 'T', tags: [`n:${n}`], data: n })),
      time,
    })
    const entries = [
      entry('a', may(2)),
      // Its ids reach the next millisecond.
      entry('b', start, 4),
      entry('a', may(6)),
      entry('a', may(8), 2),
      entry('b', may(1)),
      entry('a', may(3)),
      entry('b', undefined),
      entry('a', start + 30n * secondNs),
      entry('b', start),
      entry('b', may(9)),
    ]
    const ways = [
      async (log: PostgresLog) => {
        for (const one of entries) await log.appendAll([one])
      },
      (log: PostgresLog) => log.appendAll(entries),
      (log: PostgresLog) => inTransaction((client) => log.within(client).appendAll(entries)),
      async (log: PostgresLog) => {
        await log.appendAll(entries.slice(0, 6))
        await log.appendAll(entries.slice(6))
      },
    ]
    const results = []
    for (const way of ways) {
      const log = await open(manualClock(start + 999_997n))
      await way(log)
      expect(await problemsOf(log)).toEqual([])
      const tables = ['stored_events', 'tags', 'time_totals'].map((name) => `select * from ${name}`)
      const listed = 'select list, unnest(earlier_ats || at), unnest(earlier_ids || id)'
      results.push(await rowsOf(log, ...tables, `${listed} from time_entries`))
    }
    expect(results[0]![3]).toHaveLength(44)
    for (const result of results) expect(result).toEqual(results[0])
  })

  test('a batch refuses only the append whose time is too far ahead', async () => {
    const log = await open()
    const times = [may(2), may(1), start + 61n * secondNs, may(3)]
    const outcomes = await Promise.allSettled(times.map((time) => log.append('a', 'x', { time })))
    expect(outcomes.map(({ status }) => status === 'fulfilled')).toEqual([true, true, false, true])
  })

  const untimed: Record<string, (log: PostgresLog) => Promise<unknown>> = {
    'a lone append': (log) => log.append('a', 'x'),
    'a batch': (log) => Promise.all(['b', 'b', 'b', 'a'].map((topic) => log.append(topic, 'x'))),
    'a transaction': (log) => inTransaction((client) => log.within(client).append('a', 'x')),
    'a transaction that commits side by side': (log) =>
      inTransaction((client) => log.within(client, afterCommit).append('a', 'x')),
    'a scheduled event': async (log) => {
      await log.schedule('a', 'x', { key: 'k', delayMs: 0 })
      const [waiting] = await log.scheduled('a')
      await log.runScheduled('a', waiting!.position)
    },
    'a dead letter': async (log) => {
      await log.append('jobs', 'x')
      const consumer = log.consumer('jobs', 'worker', { maxAttempts: 1, deadLetter: 'a' })
      await (await nextOf(consumer)).nack()
    },
  }

  test.each(Object.keys(untimed))('after a clock was ahead, %s has the right time', async (way) => {
    const clock = manualClock(start + yearNs)
    const log = await open(clock)
    await log.append('ahead', 'ahead')
    clock.set(start)
    await untimed[way]!(log)
    const period = { since: dateOf(start), until: dateOf(start + secondNs) }
    expect(await textsOf(log, period, 'a')).toEqual(['x'])
    expect(await problemsOf(log)).toEqual([])
  })

  test.each(Object.keys(untimed))('after a small step back, %s stays in order', async (way) => {
    const clock = manualClock(start + 59n * secondNs)
    const log = await open(clock)
    await log.append('ahead', 'ahead')
    clock.set(start)
    await untimed[way]!(log)
    expect((await log.seek('a', 'end'))?.time).toEqual(dateOf(start + 59n * secondNs))
    expect(await rowsOf(log, 'select * from time_entries')).toEqual([[]])
  })
})
