import type { LeaderJournal } from '@goethe/core/contract'
import { expect, test } from 'vitest'
import type { Link } from '../format/link.js'
import { continuedPosition } from './positions.js'

/** The leader of epoch 5. Its journal has the entries 11 to 20, all of epoch 4. */
const journal = {
  clusterId: 'c',
  epoch: 5,
  recoveryEpoch: 3,
  applied: () => ({ lsn: 20, epoch: 4 }),
  base: () => ({ lsn: 10, epoch: 4 }),
  epochAt: () => 4,
} as Partial<LeaderJournal> as LeaderJournal

function outcome(writer: string, lsn: number, epoch: number): unknown {
  const link = { writer, position: { cluster: 'c', lsn, epoch } } as Partial<Link> as Link
  try {
    return continuedPosition(journal, link, 's3://b').lsn
  } catch (error) {
    return (error as { code: string }).code
  }
}

test.for([
  ['an earlier leader', 'c/4/x', 15, 4, 15],
  ['an earlier leader, before the journal', 'c/3/x', 5, 3, 5],
  ['a later leader', 'c/6/x', 15, 4, 'GOETHE_FENCED'],
  ['another cluster', 'd/4/x', 15, 4, 'GOETHE_DIVERGED'],
  ['a leader with more entries', 'c/4/x', 21, 4, 'GOETHE_DIVERGED'],
  ['a leader with other entries', 'c/2/x', 15, 2, 'GOETHE_DIVERGED'],
  ['a leader before the recovery and the journal', 'c/2/x', 5, 2, 'GOETHE_DIVERGED'],
] as const)('the last link is from %s', ([, writer, lsn, epoch, expected]) => {
  expect(outcome(writer, lsn, epoch)).toBe(expected)
})
