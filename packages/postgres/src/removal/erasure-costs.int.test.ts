import { describe, expect, test } from 'vitest'
import { pagesVisited, requireCounters } from '../../tests-support/pages-visited.js'
import { problemsOf } from '../../tests-support/exports.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import type { PostgresLog } from '../index.js'

const hourMs = 3_600_000
const range = (count: number) => Array.from({ length: count }, (_, n) => n)
const reason = 'asked'

describe.skipIf(!hasPostgres)('the cost of an erasure', () => {
  const database = useDatabase(['autovacuum=off'])

  /** Reads all events of a consumer, and fails those that it can get. */
  async function failAll(log: PostgresLog, topics: string | string[], name: string, more: object) {
    const delays = { retryDelayMs: hourMs, retryDelayMsMax: hourMs, delayFirstRetry: true }
    const worker = log.consumer(topics, name, { ...delays, ...more })
    const fail = () => Promise.reject(new Error('no such address'))
    const running = worker.run(fail, { concurrency: 200, onError: () => undefined })
    await worker.idle()
    await worker.close()
    await running
  }

  const count = async (from: string, pool = database.pool): Promise<number> =>
    (await pool.query(`select count(*)::int from ${from}`)).rows[0].count

  async function pagesOfErasures(size: number): Promise<number[]> {
    const pool = database.newPool({ max: 1 })
    const log = await database.open({ holdScheduled: true }, pool)
    const job = { type: 'Common', tags: ['customer:1'] }
    await log.append('jobs', Array(size).fill(job))
    await log.append('cart', [job, { tags: ['person:1'] }, 'x'])
    await log.append('jobs', [], {
      schedule: range(size).map((n) => ({ key: `${n}`, delayMs: hourMs, event: job })),
    })
    const limitEach = { by: 'customer', count: 1, perMs: hourMs }
    await failAll(log, ['jobs', 'cart'], 'ordered', { orderBy: 'customer' })
    for await (const { nack } of log.consumer(['jobs', 'cart'], 'limited', { limitEach })) {
      await pool.query(`select ${log.schema}.catch_up($1)`, [
        { topics: '*::cart:jobs', consumer: 'limited', stepsMax: 1e4 },
      ])
      await nack({ delayMs: hourMs })
      break
    }
    expect(await count(`${log.schema}.deliveries`, pool)).toBe(2 * (size + 3))
    await pool.query(`
      insert into ${log.schema}.key_starts select cursor, limit_key, 1, id, id, 9e18, topic
        from ${log.schema}.deliveries where topic = 'jobs' and limit_key <> ''`)
    await pool.query('vacuum analyze')
    const pages = []
    for (const erase of [
      () => log.redact('*', { match: { tags: ['person:1'] }, reason, keepTags: [] }),
      () => log.redact('cart', { match: { types: ['Common'] }, reason, keepTags: [] }),
      () => log.deleteTopic('cart'),
    ])
      pages.push(await pagesVisited(pool, log.schema, erase))
    return pages
  }

  test('does not grow with other open jobs, starts, scheduled events or matches', async (context) => {
    await requireCounters(database.pool, context)
    const [few, many] = [await pagesOfErasures(300), await pagesOfErasures(2000)]
    for (const [index, pages] of many.entries()) expect(pages).toBeLessThan(few[index]! * 1.5)
  }, 60_000)

  test('other consumers go on while it clears many errors', async () => {
    const log = await database.open()
    const { schema } = log
    await log.append('jobs', Array(1100).fill('x'))
    await log.append('cart', 'x')
    await failAll(log, 'jobs', 'failing', {})
    const holder = await database.newPool().connect()
    await holder.query(`begin; select from ${schema}.cursors where consumer = 'failing' for update`)
    const deleted = log.deleteTopic('cart')
    await expect.poll(() => count('pg_locks where not granted'), { timeout: 20_000 }).toBe(1)
    for await (const { ack } of log.consumer('jobs', 'other')) {
      await ack()
      break
    }
    await holder.query('commit')
    holder.release()
    await deleted
    expect(await count(`${schema}.deliveries where error is not null`)).toBe(0)
  }, 60_000)

  test('it takes the values of trimmed events from their jobs, in any topic and over several steps', async () => {
    const log = await database.open()
    await log.append('jobs', Array(1102).fill({ tags: ['customer:1'] }))
    await failAll(log, 'jobs', 'ordered', { hold: false, orderBy: 'customer' })
    await log.trim('jobs', { before: 1101 })
    await log.redact('other', { match: { tags: ['customer:1'] }, reason, keepTags: [] })
    expect(await count(`${log.schema}.lanes`)).toBe(2)
    expect(await count(`${log.schema}.deliveries where lanes is not null`)).toBe(2)
    expect(await problemsOf(log)).toEqual([])
  }, 60_000)

  test('a job that runs during its redaction loses its lane with its lease', async () => {
    const log = await database.open()
    await log.append('jobs', { tags: ['customer:1'] })
    for await (const { nack } of log.consumer('jobs', 'ordered', { orderBy: 'customer' })) {
      await log.redact('jobs', { match: { tags: ['customer:1'] }, reason, keepTags: [] })
      expect(await count(`${log.schema}.lanes`)).toBe(1)
      await nack({ delayMs: hourMs })
      break
    }
    expect(await count(`${log.schema}.lanes`)).toBe(0)
  })
})
