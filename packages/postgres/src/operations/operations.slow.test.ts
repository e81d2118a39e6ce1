import { describe, expect, test } from 'vitest'
import { type TableKey, readOperationTable } from '../../tests-support/operation-table.js'
import { SqlRoutines } from '../../tests-support/sql-requests.js'
import { routinesSql } from '../schema/routines.js'
import { schemaSql } from '../schema/schema-sql.js'
import { cursorLockers } from './cursor-lockers.js'
import type { Operation } from './index.js'

const routines = new SqlRoutines(routinesSql())
const allCode = schemaSql().replaceAll(/--.*/g, '')

/** `Database.textOf` adds these to each request. */
const commonKeys = ['now', 'reading', 'knows', 'openedLog', 'checksLog']

/** These operations share routines with others, and never send these flags of them. */
const neverSent: Record<string, string[]> = {
  news: ['isAsked'],
  append: ['isAsked'],
  describe_progress: ['isAsked'],
  due_letters: ['byTime', 'throughId'],
}

/** The SQL stores these members of requests whole, without a look at all their keys. */
const storedWhole = ['retention', 'state', 'spans']

/** The last release's schema reads these, and new processes may run on it. */
const readByLastRelease = ['keepsTime']

const isOwn = ({ path }: TableKey): boolean => path.length === 1
const textOf = ({ path }: TableKey): string => path.join('.')
const isNamed = ({ path }: TableKey, code: string): boolean =>
  new RegExp(`\\b${path.at(-1)}\\b`).test(code)

test('the search for keys follows a request into inner functions, but not its members', () => {
  const sample = new SqlRoutines(`
    create function goethe.inner(out n int, c int, given jsonb) language sql as $$
      select given->>'deep', given->'added', jsonb_exists(given, 'flag') -- given->>'comment'
    $$;
    create function goethe.member(request jsonb) language sql as $$ select request->>'nested' $$;
    create function goethe.outer(request jsonb) language sql as $$
      select goethe.inner(least(1, 2), request || jsonb_build_object('added', 1)), goethe.member(request->'own')
    $$;`)
  expect(sample.useOfRequest('outer')).toEqual({
    read: new Set(['own', 'deep', 'added', 'flag']),
    added: new Set(['added']),
  })
})

describe.each(readOperationTable())('the operation $name', ({ name, request, answer }) => {
  const code = routines.reachedFrom(name)

  test('has the same keys in the table and in the SQL', () => {
    expect(routines.takesRequest(name)).toBe(true)
    const { read, added } = routines.useOfRequest(name)
    const sent = request.filter(isOwn).map(textOf)
    const known = [...sent, ...added, ...commonKeys, ...(neverSent[name] ?? [])]
    expect({
      unread: sent.filter((key) => !read.has(key) && !readByLastRelease.includes(key)),
      unsent: [...read].filter((key) => !known.includes(key)),
      // Another operation may read a member later, or share its type.
      unreadMembers: request
        .filter((key) => !storedWhole.includes(key.path[0]!) && !isNamed(key, allCode))
        .filter(({ path }) => !readByLastRelease.includes(path.at(-1)!))
        .map(textOf),
      unanswered: answer
        .filter((key) => isOwn(key) && !isNamed(key, key.isOptional ? allCode : code))
        .map(textOf),
    }).toEqual({ unread: [], unsent: [], unreadMembers: [], unanswered: [] })
  })

  test('is listed if it takes the lock of all cursors', () => {
    expect(cursorLockers.has(name as Operation)).toBe(/goethe\.(lock|share)_cursors\(/.test(code))
  })

  test('cannot get false or null in a key whose presence counts', () => {
    const isTested = ({ path }: TableKey): boolean =>
      new RegExp(`jsonb_exists\\([^,]+, '${path.at(-1)}'\\)`).test(code)
    expect(request.filter((key) => key.mayBeFalseOrNull && isTested(key))).toEqual([])
  })
})
