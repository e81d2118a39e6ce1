import { expect, test } from 'vitest'
import type { Cursor } from '../server/answers.js'
import { sorted, troublesOf } from './trouble.js'

const ago = (minutes: number): string => new Date(Date.now() - minutes * 60_000).toISOString()

function cursor(consumer: string, fields: Partial<Cursor> = {}): Cursor {
  const position = { id: '1', sequence: 1, updatedAt: ago(60), lag: 0, acknowledgedAhead: 0 }
  return { topic: 'jobs', consumer, hold: false, waiting: 0, ...position, ...fields }
}

const old = { waiting: 3, oldestWaitingAt: ago(10) }

test.each<[string, Partial<Cursor>, string[]]>([
  ['postponed jobs are no trouble', { retrying: 2, postponed: 2 }, []],
  ['one failing job among postponed ones is trouble', { retrying: 2, postponed: 1 }, ['retrying']],
  ['a recent loss is trouble', { lost: 9, lastLostAt: ago(60) }, ['lost']],
  ['an old loss is no trouble', { lost: 9, lastLostAt: ago(8 * 24 * 60) }, []],
  ['old jobs without progress have stalled', old, ['stalled']],
  ['a queue that moves has not stalled', { ...old, updatedAt: ago(1) }, []],
  ['a queue behind a running job has not stalled', { ...old, running: 1 }, []],
  ['a new job of an idle consumer has not stalled', { waiting: 1, oldestWaitingAt: ago(1) }, []],
  ['a paused consumer has not stalled', { ...old, paused: true }, ['paused']],
  ['the keeper of workflows never stalls', { ...old, consumer: 'keeper', hold: true }, []],
  ['the notes on dead letters never stall', { ...old, consumer: 'dead-letter-replay' }, []],
])('%s', (_title, fields, expected) => {
  expect(troublesOf(cursor('worker', fields))).toEqual(expected)
})

test('the worst trouble comes first, and equal consumers go by the numbers in their names', () => {
  const expected = [
    cursor('many', { failed: 9 }),
    cursor('few', { failed: 1, paused: true }),
    cursor('stalled', old),
    cursor('retrying', { retrying: 1 }),
    cursor('paused', { paused: true }),
    cursor('busy', { waiting: 900 }),
    cursor('idle-2'),
    cursor('idle-10'),
  ]
  expect(sorted([...expected].reverse(), 'trouble')).toEqual(expected)
})
