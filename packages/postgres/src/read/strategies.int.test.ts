import { describe, expect, test } from 'vitest'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'

const common = { types: ['A'], tags: ['common'] }

/** At least one search for each strategy of `find`, and for each side of its bound on few events. */
const searches: Record<string, object> = {
  'an entity': { topics: ['a'] },
  'an entity with a rare tag': { topics: ['a'], tags: ['rare'] },
  'an entity with a tag of 63 events': { topics: ['a'], tags: ['last-63'] },
  'an entity with a tag of 65 events': { topics: ['a'], tags: ['last-65'] },
  'the whole log': { prefix: '' },
  'one tag': { prefix: '', tags: ['common'] },
  'one type': { prefix: '', types: ['B'] },
  'a rare tag and a type': { prefix: '', types: ['A'], tags: ['rare'] },
  'a tag of 65 events and a type': { prefix: '', types: ['A'], tags: ['last-65'] },
  'two rare items': { topics: ['a', 'b'], items: [{ tags: ['rare'] }, { tags: ['last-63'] }] },
  'a common item': { topics: ['a', 'b'], ...common },
  'a prefix': { prefix: 'b' },
  'a common item and a rare one': { prefix: '', items: [common, { tags: ['rare'] }] },
}

describe.skipIf(!hasPostgres)('the strategies of a search', () => {
  const database = useDatabase()

  test('find the same events as the iterations', async () => {
    const log = await database.open()
    const length = 600
    const tagsOf = (n: number): string[] => [
      ...(n % 7 > 0 ? ['common'] : []),
      ...(n % 50 === 0 ? ['rare'] : []),
      ...[63, 65].filter((count) => n >= length - count).map((count) => `last-${count}`),
    ]
    await Promise.all(
      Array.from({ length }, (_, n) =>
        log.append(['a', 'b', 'c'][n % 3]!, { type: n % 4 ? 'A' : 'B', tags: tagsOf(n), data: n }),
      ),
    )
    const ids = (await log.read('*').toArray()).map(({ id }) => String(id))
    const text = `select
      array(select id from ${log.schema}.find($1::jsonb || $2, $3, $4, $5, $6)) as found,
      ${log.schema}.ids_in_iterations(${log.schema}.items_of($1), $3, $4, $5, $6) as wanted`
    const ranges = [
      ['0', ids.at(-1)],
      [ids[150], ids[570]],
    ]
    const ways = [
      { backwards: false, listed: {} },
      { backwards: true, listed: {} },
      { backwards: false, listed: { ids } },
    ]

    for (const [name, search] of Object.entries(searches)) {
      for (const range of ranges) {
        for (const countMax of [1, 70, 1000]) {
          for (const { backwards, listed } of ways) {
            const values = [search, listed, ...range, countMax, backwards]
            const [{ found, wanted }] = (await database.pool.query(text, values)).rows
            expect(wanted, `events of ${name}`).not.toEqual([])
            expect(found, `${name}: ${values.slice(2).join()}`).toEqual(wanted)
          }
        }
      }
    }
  })
})
