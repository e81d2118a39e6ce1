import type { EventQuery, ReadTopics } from '@goethe/core/internal/api'
import { checkQuery, checkReadTopics } from '@goethe/core/internal/arguments'
import { beforeAll, describe, expect, test } from 'vitest'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { searchOf } from '../database/search.js'

/** Half of an index of the 20,000 events has more pages. */
const pagesMax = 35

describe.skipIf(!hasPostgres)('the cost of a search', () => {
  const database = useDatabase()
  const schema = 'costs'
  let middleId: bigint

  beforeAll(async () => {
    const log = await database.open({ schema })
    const common = Array.from({ length: 10_000 }, () => ({
      type: 'Common',
      tags: ['all'],
      payload: 'x'.repeat(100),
    }))
    middleId = (await log.append('big', common)).lastId
    await log.append('big', [
      { type: 'Common', tags: ['all', 'rare'] },
      { type: 'Rare', tags: ['all'] },
    ])
    for (const topic of ['small-1', 'small-2']) await log.append(topic, common[0]!)
    await log.append('big', common)
  })

  const cases: [string, ReadTopics, EventQuery | undefined, number][] = [
    ['a short topic', 'small-1', undefined, 1],
    ['a list of short topics', ['small-1', 'small-2'], undefined, 2],
    ['a prefix of short topics', { prefix: 'small-' }, undefined, 2],
    ['a rare tag behind a common one', 'big', { tags: ['all', 'rare'] }, 1],
    ['a rare type with a common tag', '*', { types: ['Rare'], tags: ['all'] }, 1],
    ['a common tag in a short topic', 'small-2', { tags: ['all'] }, 1],
    ['a common type in a short topic', 'small-2', { types: ['Common'] }, 1],
    ['two items', 'big', [{ types: ['Rare'] }, { tags: ['rare'] }], 2],
  ]
  describe.each(['without', 'with'])('%s statistics', (statistics) => {
    beforeAll(async () => {
      if (statistics === 'with') await database.pool.query('analyze')
    })
    test.each(cases)('%s reads few pages', (_what, topics, match, count) =>
      assertCheap(topics, match, ['0', '9000000000000000000'], count),
    )
    test('a short range in a long topic, or of a common type, reads few pages', async () => {
      const range = [String(middleId - 1n), String(middleId)]
      await assertCheap('big', undefined, range, 1)
      await assertCheap('*', { types: ['Common'] }, range, 1)
    })
  })

  async function assertCheap(
    topics: ReadTopics,
    match: EventQuery | undefined,
    range: string[],
    count: number,
  ) {
    const search = searchOf(checkReadTopics(topics), checkQuery(match), true)
    const pool = database.newPool({ max: 1 })
    const text = `explain (analyze, buffers, format json) select * from ${schema}.find($1, $2, $3, 1000, $4)`
    for (const backwards of [false, true]) {
      // The first run also reads the catalog.
      await pool.query(text, [search, ...range, backwards])
      const { Plan } = (await pool.query(text, [search, ...range, backwards])).rows[0][
        'QUERY PLAN'
      ][0]
      expect(Plan['Actual Rows']).toBe(count)
      expect(Plan['Shared Hit Blocks'] + Plan['Shared Read Blocks']).toBeLessThan(pagesMax)
    }
  }
})
