import type { Retention } from '@goethe/core/internal/api'
import { manualClock } from '@goethe/core/testing'
import { describe, expect, test } from 'vitest'
import { pagesVisited, requireCounters } from '../../tests-support/pages-visited.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'

const hourMs = 3_600_000

describe.skipIf(!hasPostgres)('the topics that retention visits', () => {
  const database = useDatabase(['autovacuum=off'])

  /** A log with so many topics, each of which has two events and this retention. */
  async function open(size: number, retention: Retention) {
    const [clock, pool] = [manualClock(), database.newPool({ max: 1 })]
    const log = await database.open({ clock, retentionIntervalMs: 1e9, holdScheduled: true }, pool)
    const topics = Array.from({ length: size }, (_, n) => `device/${n}`)
    const append = (names: string[]) =>
      log.appendAll(names.map((topic) => ({ topic, payloads: ['a', 'b'] })))
    await append(topics)
    await pool.query(
      `select ${log.schema}.set_retention(jsonb_build_object('topic', topic, 'retention', $1::jsonb, 'now', $2::text))
        from unnest($3::text[]) topic`,
      [retention, String(clock.now()), topics],
    )
    const eventsAfterRun = async (): Promise<number> => {
      await log.enforceRetention()
      return (await pool.query(`select count(*)::int from ${log.schema}.events`)).rows[0].count
    }
    return { log, clock, pool, topics, append, eventsAfterRun }
  }

  test.for([
    ['nothing is due', { ageMs: hourMs, count: 3, bytes: 100 }, false],
    ['a cursor holds all that is due', { count: 1 }, true],
  ] as const)('a run does not grow with them if %s', async ([, retention, hold], context) => {
    await requireCounters(database.pool, context)
    const pages = []
    for (const size of [60, 1100]) {
      const { log, pool, append } = await open(size, retention)
      await log.cursor('*', 'ledger', { hold }).read({ limit: 1 }).toArray()
      await log.enforceRetention()
      await pool.query('vacuum analyze')
      await append(['device/7'])
      pages.push(await pagesVisited(pool, log.schema, () => log.enforceRetention()))
    }
    expect(pages[1]).toBeLessThan(pages[0]! * 1.5)
  })

  test('the first run does not walk the events of other topics', async (context) => {
    await requireCounters(database.pool, context)
    const pages = []
    for (const size of [1, 30_000]) {
      const { log, pool } = await open(25, { count: 4 })
      await log.append('busy', Array(size).fill(''))
      await pool.query('vacuum analyze')
      pages.push(await pagesVisited(pool, log.schema, () => log.enforceRetention()))
    }
    expect(pages[1]).toBeLessThan(pages[0]! * 1.5)
  })

  test('appends make a topic due, also among more topics and events than one step takes', async () => {
    const { log, append, topics, eventsAfterRun } = await open(600, { count: 4 })
    expect(await eventsAfterRun()).toBe(1200)
    await log.append('busy', Array(10_100).fill(''))
    await append(topics)
    await append(['device/0', 'device/599'])
    expect(await eventsAfterRun()).toBe(10_100 + 2400)
  })

  test.each([2, 25])(
    'a shorter age counts, and so does the next event of an emptied topic (%i topics)',
    async (size) => {
      const { log, clock, append, eventsAfterRun } = await open(size, { ageMs: 9 * hourMs })
      await log.enforceRetention()
      await log.setRetention('device/1', { ageMs: hourMs })
      clock.advance(2 * hourMs)
      for (const _ of ['trims', 'notes that it is empty'])
        expect(await eventsAfterRun()).toBe(size * 2 - 2)
      await append(['device/1'])
      expect(await eventsAfterRun()).toBe(size * 2)
      clock.advance(2 * hourMs)
      expect(await eventsAfterRun()).toBe(size * 2 - 2)
    },
  )

  test.each([
    'moves on',
    'is deleted',
    'stops holding',
    'gets another query',
    'loses the event to a redaction',
  ])('a held topic is trimmed when its cursor %s', async (change) => {
    const { log, eventsAfterRun } = await open(1, { count: 2 })
    const event = { tags: ['wanted'] }
    await log.append('device/0', [event, event, event])
    const cursor = (tag: string, hold = true) =>
      log.cursor('*', 'ledger', { match: { tags: [tag] }, hold })
    const [first] = await cursor('wanted').read({ limit: 1 }).toArray()
    for (const _ of ['trims up to the hold', 'notes the holder'])
      expect(await eventsAfterRun()).toBe(3)
    if (change === 'moves on') await cursor('wanted').commit(first!)
    else if (change === 'is deleted') await cursor('wanted').delete()
    else if (change === 'stops holding') await cursor('wanted', false).read({ limit: 1 }).toArray()
    else if (change === 'gets another query') await cursor('other').read().toArray()
    else await log.redact('*', { match: event, reason: 'asked', keepTags: [] })
    expect(await eventsAfterRun()).toBe(2)
  })
})
