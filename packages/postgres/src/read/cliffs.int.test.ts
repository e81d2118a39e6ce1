/** Reads have no cliffs: one that asks for half as much again never touches four times as many pages. */
import type { EventQuery, ReadTopics } from '@goethe/core/internal/api'
import { checkQuery, checkReadTopics } from '@goethe/core/internal/arguments'
import { beforeAll, describe, expect, test } from 'vitest'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { searchOf } from '../database/search.js'

const sizes = [2, 3, 4, 6, 8, 12, 16, 24, 32, 48, 64, 96, 128, 192, 288, 432]

/** The names are `c`, `cc` and so on, so there is a prefix for each number of topics. */
const carts = Array.from({ length: 96 }, (_, at) => 'c'.repeat(96 - at))

describe.skipIf(!hasPostgres)('the pages of a read', () => {
  const database = useDatabase(['autovacuum=off'])
  let pool: ReturnType<typeof database.newPool>

  /** Every fifth of 15,000 events belongs to a cart. */
  beforeAll(async () => {
    await database.open({ schema: 'cliffs' })
    await database.pool.query(`
      insert into cliffs.stored_events (id, sequence, topic_bytes, topic, type, tags, payload)
      select id, row_number() over (partition by topic order by id), 0, topic, type, '{}', repeat('x', 100)::bytea
      from generate_series(1, 15000) id, lateral (select
        case when id % 5 = 0 then repeat('c', 1 + id / 5 * 37 % 96) else 'prices' end as topic,
        case when id % 11 = 0 then 'Withdrawn' else 'Priced' end as type) e
      order by id;
      insert into cliffs.topics (topic, first_id) select topic, min(id) from cliffs.stored_events group by topic`)
    await database.pool.query('vacuum analyze cliffs.stored_events, cliffs.topics')
  })

  type Read = [topics: ReadTopics, limit: number, match?: EventQuery | undefined]

  async function pagesOf([topics, limit, match]: Read, backwards: boolean): Promise<number> {
    const search = searchOf(checkReadTopics(topics), checkQuery(match), true)
    const text =
      'explain (analyze, buffers, format json) select * from cliffs.find($1, 0, 15000, $2, $3)'
    // The first run also reads the catalog.
    await pool.query(text, [search, limit, backwards])
    const { Plan } = (await pool.query(text, [search, limit, backwards])).rows[0]['QUERY PLAN'][0]
    expect(Plan['Actual Rows']).toBeGreaterThanOrEqual(Math.min(limit, 30))
    return Plan['Shared Hit Blocks'] + Plan['Shared Read Blocks']
  }

  async function assertNoCliff(reads: Read[]): Promise<void> {
    pool = database.newPool({ max: 1 })
    for (const backwards of [false, true]) {
      const pages: number[] = []
      for (const read of reads) pages.push(await pagesOf(read, backwards))
      const steepest = Math.max(...pages.slice(1).map((count, at) => count / pages[at]!))
      expect(steepest, `Pages: ${pages.join(' ')}`).toBeLessThan(4)
    }
  }

  test.for<[string, ReadTopics, EventQuery?]>([
    ['a topic', 'prices'],
    ['the log', '*'],
    ['a list', carts.slice(0, 3)],
    ['a narrow prefix', { prefix: carts[9]! }],
    ['a type', 'prices', { types: ['Withdrawn'] }],
  ])('grow evenly with the limit in %s', ([, topics, match]) =>
    assertNoCliff(sizes.map((limit) => [topics, limit, match])),
  )

  // `farthest_path` looks into each topic, although a few more pages of the primary key have the missing events.
  // Smaller pages would not help: the step comes after a number of index entries, so a rarer prefix has it at a lower limit.
  test('have a known cliff in a wide prefix, which costs a look into each topic once', async () => {
    pool = database.newPool({ max: 1 })
    for (const limit of sizes)
      expect(await pagesOf([{ prefix: 'c' }, limit], false)).toBeLessThan(
        3 * (carts.length + limit),
      )
  })

  describe.for([1, 10, 129])('with a limit of %i', (limit) => {
    const counts = sizes.filter((count) => count <= 48)
    test('grow evenly with a list', () =>
      assertNoCliff(counts.map((count) => [carts.slice(0, count), limit])))
    test('grow evenly with a prefix', () =>
      assertNoCliff(counts.map((count) => [{ prefix: carts[count - 1]! }, limit])))
  })
})
