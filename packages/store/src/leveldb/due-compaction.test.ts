import { expect, it } from 'vitest'
import { isCompactionDue } from './due-compaction.js'

it.for([
  { level: 0, tables: 4 },
  { level: 1, tables: 5 },
  { level: 2, tables: 50 },
  { level: 3, tables: 500 },
])('level $level is due for a compaction with $tables tables of 2 MiB', ({ level, tables }) => {
  const all = Array.from({ length: tables }, () => ({ level, bytes: 2 << 20 }))
  expect(isCompactionDue(all)).toBe(true)
  expect(isCompactionDue(all.with(0, { level: level + 1, bytes: 2 << 20 }))).toBe(false)
})
