import { expect, test } from 'vitest'
import { routinesSql } from './routines.js'
import { schemaSql } from './schema-sql.js'

/** The UPDATE and DELETE statements that have no WHERE of their own. */
function withoutWhere(sql: string): string[] {
  const code = sql.replaceAll(/--.*/g, '')
  const starts = code.matchAll(/\b(?:update|delete from) "?goethe"?\.[\w%]+/g)
  return [...starts].flatMap(({ 0: start, index }) => {
    let depth = 0
    for (const [token] of code.slice(index).matchAll(/'[^']*'|[();]|\bwhere\b/g)) {
      if (token === 'where' && depth === 0) return []
      depth += Number(token === '(') - Number(token === ')')
      if (token === ';' || depth < 0) break
    }
    return [start]
  })
}

test('the search for a missing WHERE looks neither into subqueries nor at the next statement', () => {
  const sql = `
    update goethe.a set x = (select 1 where true); select 1 where true;
    with gone as (delete from goethe.b returning x) select from gone where x = ')';
    update goethe.c set x = ';' where true;`
  expect(withoutWhere(sql)).toEqual(['update goethe.a', 'delete from goethe.b'])
})

test('each UPDATE and DELETE has a WHERE, which the extension safeupdate demands', () => {
  expect(withoutWhere(schemaSql())).toEqual([])
})

test('one function spells out the metadata of a redaction', () => {
  expect(routinesSql().match(/\{"redacted":/g)).toHaveLength(1)
})
