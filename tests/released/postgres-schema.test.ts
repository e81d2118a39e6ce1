import { expect, test } from 'vitest'
import { schemaSql } from '../../packages/postgres/src/index.js'
import { recorded } from './lists.js'

const withoutComments = (sql: string) => sql.replaceAll(/--.*/g, '').replaceAll(/\s+/g, ' ')
const versionOf = (sql: string) =>
  Number(/schema_version\(\) returns .*? select (\d+)/.exec(withoutComments(sql))![1])

test('SQL that differs from that of the last release has a higher version', () => {
  const released = recorded('postgres-schema.sql', schemaSql())
  const isChanged = withoutComments(released) !== withoutComments(schemaSql())
  expect(versionOf(schemaSql()), 'see "Changing the SQL" in CONTRIBUTING.md').toBe(
    versionOf(released) + (isChanged ? 1 : 0),
  )
})
