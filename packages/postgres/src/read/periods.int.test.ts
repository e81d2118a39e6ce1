import type { AppendEntry, LogEvent, ReadTopics } from '@goethe/core/internal/api'
import { manualClock } from '@goethe/core/testing'
import { describe, expect, test } from 'vitest'
import { faultyPool } from '../../tests-support/faulty-pool.js'
import { pagesVisited, requireCounters } from '../../tests-support/pages-visited.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { appendLate, may, textsOf } from '../../tests-support/times.js'
import type { PostgresLog } from '../index.js'
import { pageEventsMax } from '../limits.js'
import { appendAt } from '../../../core/conformance/arrivals.js'

const today = new Date('2026-03-20T12:00Z')
const all = { since: may(1) }

/** The entries of a backfill. Their times go back, by a second each. */
function backfill(count: number, topicOf = (_n: number) => 'scans', first = 0): AppendEntry[] {
  return Array.from({ length: count }, (_, index) => {
    const n = first + index
    const payloads = { type: 'Scanned', tags: ['imported', `n:${n}`], payload: String(n) }
    return { topic: topicOf(n), payloads, time: new Date(may(30).getTime() - n * 1000) }
  })
}

describe.skipIf(!hasPostgres)('reads by time', () => {
  const database = useDatabase(['autovacuum=off'])
  const quiet = () => ({ clock: manualClock(today), holdScheduled: true })

  describe('the statements', () => {
    type Call = (log: PostgresLog, event: LogEvent) => Promise<unknown>
    const match = { tags: ['depot:1'] }
    const calls: [string, Call, inOrder: number, outOfOrder: number][] = [
      ['a seek', (log) => log.seek('scans', may(3)), 1, 1],
      ['the closest event', (log) => log.seek('*', may(3), { nearest: 'closest', match }), 1, 1],
      ['a period', (log) => textsOf(log), 1, 1],
      ['a page behind an event', (log, after) => textsOf(log, { ...all, from: { after } }), 1, 1],
      ['a page behind an id', (log, { id }) => textsOf(log, { ...all, from: { after: id } }), 1, 3],
      ['a histogram', (log) => log.histogram('scans', { since: '2019-05-02T12:00:30Z' }), 1, 1],
      // Only events out of order need a search for the earliest and the latest time, or for the oldest one left.
      ['a description', (log) => log.describe('scans'), 1, 2],
      ['a trim', (log) => log.trim('scans', { before: may(3) }), 2, 3],
    ]

    test.each(calls)('of %s do not ask for the order first', async (_, call, ...expected) => {
      const counts = []
      for (const days of [
        [2, 4, 6],
        [2, 4, 3],
      ]) {
        const pool = faultyPool(database.pool)
        const options = quiet()
        const log = await database.open(options, pool)
        for (const [at, day] of days.entries()) {
          const arrival = may(2 * at + 2)
          await appendAt(
            { log, ...options },
            arrival,
            'scans',
            { tags: ['depot:1'], data: day },
            { time: may(day) },
          )
        }
        const first = (await log.seek('scans', 'start'))!
        pool.statements.length = 0
        await call(log, first)
        counts.push(pool.statements.length)
      }
      expect(counts).toEqual(expected)
    })
  })

  test('live events that split an import cost a seek nothing', async (context) => {
    await requireCounters(database.pool, context)
    const seeks: [ReadTopics, object][] = [
      ['scans', { tags: ['imported'] }],
      ['*', { types: ['Scanned'] }],
    ]
    const costs = []
    for (const isSplit of [false, true]) {
      const pool = database.newPool({ max: 1 })
      const log = await database.open(quiet(), pool)
      await log.append('live', 'live')
      for (let part = 0; part < 50; part++) {
        const entries = backfill(20, undefined, 20 * part)
        await log.appendAll(isSplit ? [...entries, { topic: 'scans', payloads: 'live' }] : entries)
      }
      const seekAll = async () => {
        for (const [topics, match] of seeks) {
          expect(await log.seek(topics, may(31), { match })).toBeUndefined()
          const last = await log.seek(topics, '2030-01-01', { match, nearest: 'previous' })
          expect(last?.text()).toBe('0')
        }
      }
      costs.push(await pagesVisited(pool, log.schema, seekAll))
    }
    expect(costs[0]).toBeLessThan(150)
    expect(costs[1]).toBeLessThan(1.2 * costs[0]!)
  })

  test('a run hides no event in order, also after its topics have lost events', async () => {
    const log = await database.open(quiet())
    const topicOf = (n: number) => `scan-${n % 20}`
    const live = { type: 'Scanned', tags: ['imported'], payload: 'live' }
    await log.append('scan-1', live)
    for (let part = 0; part < 3; part++) {
      const entries = backfill(150, topicOf, 150 * part)
      await log.appendAll(entries.toSpliced(70 * part, 0, { topic: 'scan-2', payloads: live }))
    }
    await log.deleteTopic('scan-9')
    await log.appendAll(backfill(100, topicOf, 450))
    await log.append('scan-3', live)
    for (const topics of ['*', { prefix: 'scan-' }, ['scan-1', 'scan-2', 'scan-3']])
      for (const match of [undefined, { tags: ['imported'] }, { types: ['Scanned', 'Lost'] }])
        for (const reverse of [false, true]) {
          const options = { since: may(31), match, reverse, limit: 5 }
          expect(await textsOf(log, options, topics)).toEqual(Array(5).fill('live'))
        }
  })

  describe('a period of several pages', () => {
    const count = pageEventsMax + 200
    const texts = (first: number) => Array.from({ length: count - first }, (_, n) => `${first + n}`)

    /** `between` runs before the second page of the next read. */
    async function openWith(between: (other: PostgresLog) => Promise<unknown>) {
      const pool = faultyPool(database.pool)
      const log = await database.open(quiet(), pool)
      const other = await database.open({ schema: log.schema, ...quiet() })
      await log.append('live', 'live')
      await log.appendAll(backfill(count))
      let pages = 0
      pool.intercept = async (text, run) => {
        if (text.includes('.read(') && ++pages === 2) await between(other)
        return await run()
      }
      return log
    }

    test('has no event that arrives during it', async () => {
      const log = await openWith((other) => other.append('scans', 'late', { time: may(31) }))
      expect(await textsOf(log, all)).toEqual(texts(0).reverse())
    })

    test.each(['scans', ['scans', 'other']])('of %s has no gap after a trim', async (topics) => {
      const log = await openWith((other) => other.trim('scans', { before: 1101 }))
      expect(await textsOf(log, { ...all, reverse: true }, topics)).toEqual(texts(1100))
    })

    test('hands out no content that its process has redacted meanwhile', async () => {
      const log = await openWith(async () => undefined)
      const seen: string[] = []
      for await (const event of log.read('scans', { ...all, reverse: true })) {
        if (seen.push(event.text()) > 1) continue
        await log.redact('scans', { match: { tags: ['n:2'] }, reason: 'no', keepTags: [] })
      }
      expect(seen).toEqual(texts(0).with(2, ''))
    })
  })

  test('readers count and read no late event that has no mark yet', async () => {
    const log = await database.open(quiet())
    await appendLate(log, 2)
    const part = {
      topic: 'scans',
      events: [[null, '', null, 0, 0]],
      shift: 0,
      time: `${+may(4)}000000`,
    }
    const request = { knows: 7, parts: [part], counts: [1], now: `${+today}000000` }
    await database.pool.query(`select ${log.schema}.write('unmarked', $1, '')`, [request])
    expect(await log.histogram('scans')).toEqual([{ start: may(2), count: 1, bytes: 1 }])
    expect(await textsOf(log)).toEqual(['2'])
  })

  test('the bounds of a histogram are exact to the nanosecond', async () => {
    const log = await database.open(quiet())
    const { firstId } = await log.append('scans', ['a', 'b', 'c'])
    await appendLate(log, 2)
    const [bucket] = await log.histogram('scans', { since: firstId + 1n, until: firstId + 2n })
    expect(bucket?.count).toBe(1)
  })

  test('a histogram in a time zone counts each event on its own day', async () => {
    const log = await database.open(quiet())
    await appendLate(log, 4, 2)
    await log.append('scans', 'x', { time: '2019-05-03T18:29:59Z' })
    expect(await log.histogram('scans', { interval: '1d', timeZone: 'Asia/Kolkata' })).toEqual(
      ['01', '02', '03'].map((day) => {
        return { start: new Date(`2019-05-${day}T18:30Z`), count: 1, bytes: 1 }
      }),
    )
  })

  test('a trim by time takes several steps, and stops at the first event that is not older', async () => {
    const log = await database.open(quiet())
    await log.append('live', 'live')
    await log.appendAll(backfill(2100).toReversed())
    const before = new Date(may(30).getTime() - 49_000)
    expect((await log.trim('scans', { before })).count).toBe(2050)
  })
})
