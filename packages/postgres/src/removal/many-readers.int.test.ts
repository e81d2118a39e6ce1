/** A trim asks which cursors read its topic. With a consumer for each tenant, most cursors read other topics. */
import { describe, expect, test } from 'vitest'
import { requireCounters } from '../../tests-support/pages-visited.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'

describe.skipIf(!hasPostgres)('a log with many cursors over several topics', () => {
  const database = useDatabase(['autovacuum=off', 'track_functions=all'])

  /**
   * What a run of retention costs that trims five topics of the tenant 0, beside so many consumers that are up to date.
   * `topics` is SQL over the number `n` of a consumer.
   */
  async function costOfRun(
    consumers: number,
    topics: string,
  ): Promise<{ rows: number; searches: number }> {
    const pool = database.newPool({ max: 1 })
    const log = await database.open({ holdScheduled: true }, pool)
    const { schema } = log
    const names = Array.from({ length: 5 }, (_, n) => `tenant-0/${n}`)
    await log.appendAll(names.map((topic) => ({ topic, payloads: ['old', 'new'] })))
    for (const topic of names) await log.setRetention(topic, { count: 1 })
    await pool.query(`
      insert into ${schema}.cursors (topics, consumer, read_id, updated_at, team, hold, bounded_hold)
      select ${topics}, 'worker-' || n, ${schema}.last_id(), 1, 1, n % 2 = 0, n % 2 = 1
      from generate_series(0, ${consumers - 1}) n`)
    await pool.query('vacuum analyze')
    const count = async (): Promise<{ rows: number; searches: number }> => {
      await pool.query('select pg_stat_force_next_flush()')
      const { rows } = await pool.query(
        `select
          (select seq_tup_read + idx_tup_fetch from pg_stat_user_tables where schemaname = $1 and relname = 'cursors')::int as rows,
          (select coalesce(sum(calls), 0) from pg_stat_user_functions where schemaname = $1 and funcname in ('has_ceded', 'first_held'))::int as searches`,
        [schema],
      )
      return rows[0]
    }
    const before = await count()
    await log.enforceRetention()
    const after = await count()
    expect(await log.describe('tenant-0/4')).toMatchObject({ count: 1 })
    return { rows: after.rows - before.rows, searches: after.searches - before.searches }
  }

  test.for([
    ['prefixes', `'*:tenant-' || n || '/'`],
    ['lists', `'*::tenant-' || n || '/0:tenant-' || n || '/1'`],
  ] as const)('retention does not read the cursors of other %s', async ([, topics], context) => {
    await requireCounters(database.pool, context)
    const [few, many] = [await costOfRun(10, topics), await costOfRun(500, topics)]
    expect(few.rows).toBeGreaterThan(0)
    expect(many.rows).toBeLessThan(few.rows * 1.2)
  })

  test('the searches of retention do not grow with the consumers that are up to date', async (context) => {
    await requireCounters(database.pool, context)
    const [few, many] = [await costOfRun(4, `'*:tenant-'`), await costOfRun(40, `'*:tenant-'`)]
    expect(many.searches).toBe(few.searches)
  })

  test('the index finds exactly the cursors that read a topic', async () => {
    const { schema } = await database.open()
    const topics = ['a', 'ab', 'a/b', 'a/dead-letters', 'ä😀', '*a', 'b', 'a'.repeat(250)]
    const prefixes = ['', 'a/', 'ä', 'abc', '*', ...topics].map((prefix) => `*:${prefix}`)
    const names = ['*', '*::a:b', '*::*a:a/dead-letters', '*::ab:ä😀', ...prefixes, ...topics]
    await database.pool.query(
      `insert into ${schema}.cursors (topics, consumer) select unnest($1::text[]), 'reader'`,
      [names],
    )
    const { rows } = await database.pool.query(
      `select
        array(select topics from ${schema}.readers_over_several(topic) order by 1) as found,
        array(select topics from ${schema}.cursors where ${schema}.is_several(topics) and ${schema}.reads(topics, topic) order by 1) as scanned
      from unnest($1::text[]) topic`,
      [topics],
    )
    expect(rows[0].found).toEqual(['*', '*:', '*::a:b', '*:a'])
    for (const { found, scanned } of rows) expect(found).toEqual(scanned)
  })
})
