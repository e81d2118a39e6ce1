import { readFileSync, readdirSync } from 'node:fs'
import { basename } from 'node:path'
import { expect, test } from 'vitest'

const folder = new URL('../../sql/', import.meta.url)

function filesWith(statement: RegExp): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.sql') && !path.startsWith('steps'))
    .filter((path) => statement.test(readFileSync(new URL(path, folder), 'utf8')))
    .map((path) => basename(path))
    .sort()
}

function updateOf(columns: string): RegExp {
  return new RegExp(`update goethe\\.deliveries((?!where)[^;])*\\b(${columns}) =`)
}

test('only the routines that do the bookkeeping change the state of a delivery', () => {
  expect(filesWith(/(insert into|delete from) goethe\.deliveries/)).toEqual([
    'import-records.sql',
    'import.sql',
    'transitions.sql',
  ])
  expect(filesWith(updateOf('lease|due_at|ready_at|rank|is_parked'))).toEqual(['transitions.sql'])
  expect(filesWith(updateOf('blockers|place'))).toEqual(['lanes.sql'])
})
