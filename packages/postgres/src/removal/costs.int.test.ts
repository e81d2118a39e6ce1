import { expect, describe, test } from 'vitest'
import { requireCounters } from '../../tests-support/pages-visited.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'

describe.skipIf(!hasPostgres)('the cost of removals', () => {
  const database = useDatabase()

  /** The rows and index entries that the calls read in a log with so many other events, topics and removals. */
  async function rowsRead(size: number): Promise<number> {
    const pool = database.newPool({ max: 1 })
    const log = await database.open({ holdScheduled: true }, pool)
    const event = { type: 'Common', tags: ['all'], payload: 'x' }
    const topics = Array.from({ length: size }, (_, index) => `other/${index}`)
    await log.appendAll(
      topics.map((topic) => ({ topic, payloads: [event, { ...event, tags: ['old'] }] })),
    )
    await log.redact('*', { match: { tags: ['old'] }, reason: 'asked', keepTags: [] })
    await log.append('a', [event, event, { ...event, tags: ['all', 'rare'] }])
    await log.setRetention('a', { count: 1 })
    await pool.query('vacuum analyze')
    const count = async (): Promise<number> => {
      await pool.query('select pg_stat_force_next_flush()')
      const { rows } = await pool.query(
        `select (select sum(seq_tup_read) from pg_stat_user_tables where schemaname = $1)
          + (select sum(idx_tup_read) from pg_stat_user_indexes where schemaname = $1) as count`,
        [log.schema],
      )
      return Number(rows[0].count)
    }
    const before = await count()
    for (const of of ['a', ['a', 'other/1'], { prefix: 'other/' }, '*']) await log.history({ of })
    await log.trim('a', { before: 2 })
    await log.enforceRetention()
    await log.redact('a', { match: { tags: ['rare'] }, reason: 'asked', keepTags: [] })
    await log.deleteTopic('a')
    return (await count()) - before
  }

  test('a trim reads only the start of a long topic', async () => {
    const pool = database.newPool({ max: 1 })
    const log = await database.open({}, pool)
    // A long name gives the index many pages.
    const topic = 'a'.repeat(250)
    const pagesRead = async (before: number): Promise<number> => {
      const { id } = (await log.seek(topic, before))!
      const { rows } = await pool.query(
        `explain (analyze, buffers, format json) select ${log.schema}.trim($1)`,
        [{ topic, throughId: String(id - 1n) }],
      )
      const { Plan } = rows[0]['QUERY PLAN'][0]
      return Plan['Shared Hit Blocks'] + Plan['Shared Read Blocks']
    }
    await log.append(topic, Array(1500).fill('x'))
    // The first call also reads the catalog.
    await pagesRead(2)
    const short = await pagesRead(3)
    await log.append(topic, Array(15_000).fill('x'))
    expect(await pagesRead(4)).toBeLessThan(short * 1.5)
    expect((await log.describe(topic)).first!.sequence).toBe(4)
  })

  test('a trim does not read the events that a holding cursor wants in other topics', async () => {
    const pool = database.newPool({ max: 1 })
    const log = await database.open({}, pool)
    const many = (type: string) => Array(5000).fill({ type, payload: 'x' })
    const pagesRead = async (before: number): Promise<number> => {
      const { id } = (await log.seek('clicks', before))!
      const { rows } = await pool.query(
        `explain (analyze, buffers, format json) select ${log.schema}.trim($1)`,
        [{ topic: 'clicks', throughId: String(id - 1n) }],
      )
      const { Plan } = rows[0]['QUERY PLAN'][0]
      return Plan['Shared Hit Blocks'] + Plan['Shared Read Blocks']
    }
    await log.append('clicks', many('Clicked'))
    await log
      .cursor('*', 'ledger', { match: { types: ['Paid'] }, hold: true })
      .read()
      .toArray()
    await pagesRead(2)
    const before = await pagesRead(3)
    for (const [topic, type] of [
      ['orders', 'Paid'],
      ['clicks', 'Clicked'],
    ] as const)
      await log.append(topic, many(type))
    expect(await pagesRead(4)).toBeLessThan(before * 1.5)
    expect((await log.describe('clicks')).first!.sequence).toBe(4)
  })

  test('a cursor that moves back while a trim waits for the lock holds its events', async () => {
    const log = await database.open()
    await log.append(
      'orders',
      ['Paid', 'Paid', 'Seen'].map((type) => ({ type, payload: 'x' })),
    )
    const cursor = log.cursor('orders', 'ledger', { match: { types: ['Paid'] }, hold: true })
    await cursor.commit((await cursor.read().toArray()).at(-1)!)
    const other = await database.newPool().connect()
    const back = {
      topics: 'orders',
      consumer: 'ledger',
      to: { sequence: 2 },
      query: [{ types: ['Paid'], tags: null }],
    }
    await other.query('begin')
    await other.query(`select ${log.schema}.begin_cursor($1)`, [back])
    const trimmed = log.trim('orders', { before: 4 })
    const waiting = async () =>
      (await database.pool.query('select from pg_locks where not granted')).rowCount
    await expect.poll(waiting, { timeout: 20_000 }).toBe(1)
    await other.query('commit')
    other.release()
    expect(await trimmed).toMatchObject({ count: 1, heldBy: 'ledger' })
  })

  test('does not grow with the log', async (context) => {
    await requireCounters(database.pool, context)
    const [small, large] = [await rowsRead(150), await rowsRead(1500)]
    expect(small).toBeGreaterThan(100)
    expect(large).toBeLessThan(small * 1.2)
  })
})
