import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { schemaSql } from '../../packages/postgres/src/index.js'
import { releasedFiles } from '../../scripts/support/releases.mjs'

const withoutComments = (sql: string) => sql.replaceAll(/--.*/g, '').replaceAll(/\s+/g, ' ')

/** The script of version 1 has no function that tells its version. */
const versionOf = (sql: string) =>
  Number(/schema_version\(\) returns .* select (\d+)/.exec(sql)?.[1] ?? 1)

test('SQL that differs from that of a release has a higher version', () => {
  const folder = process.env['GOETHE_TEST_KEEP_RELEASED']
  if (folder) writeFileSync(join(folder, 'postgres-schema.sql'), schemaSql())
  const files = releasedFiles('postgres-schema.sql').filter((file) => existsSync(file))
  expect(files).not.toEqual([])
  const clashing = files.filter((file) => {
    const released = readFileSync(file, 'utf8')
    return (
      versionOf(released) >= versionOf(schemaSql()) &&
      withoutComments(released) !== withoutComments(schemaSql())
    )
  })
  expect(clashing, 'see "Changing the SQL" in CONTRIBUTING.md').toEqual([])
})
