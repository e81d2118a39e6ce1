import type { LeaderJournal } from '@goethe/core/internal/level'
import { expect, test } from 'vitest'
import type { Link } from '../format/link.js'
import { type ClusterPosition, continuedPosition } from './positions.js'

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
    return continuedPosition(journal, [], link, 's3://b').lsn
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

const names = [
  { name: 'three', epoch: 3, afterLsn: 3, endLsn: 6 },
  { name: 'four', epoch: 4, afterLsn: 7 },
]
const at = (lsn: number, epoch: number, name?: string): ClusterPosition => ({
  cluster: 'c',
  lsn,
  epoch,
  name,
})

test.for([
  ['its own entry', at(15, 4, 'four'), 15],
  ['its own entry before the journal', at(6, 3, 'three'), 6],
  ['its own entry before the epoch had a name', at(7, 4, 'three'), 7],
  ['its own entry from release 0.3', at(2, 2), 2],
  ['an entry of a copy', at(15, 4, 'other'), 'GOETHE_DIVERGED'],
  ['an entry of a copy before the journal', at(8, 4, 'other'), 'GOETHE_DIVERGED'],
  ['an entry of a copy that gave no name', at(15, 4, 'three'), 'GOETHE_DIVERGED'],
  ['an entry of a copy that ran release 0.3', at(15, 4), 'GOETHE_DIVERGED'],
  ['an entry that the original wrote after the copy', at(7, 3, 'three'), 'GOETHE_DIVERGED'],
  ['an entry of a copy that wrote nothing', { ...at(8, 4, 'other'), sameAs: at(6, 3, 'three') }, 6],
] as const)('a leader with named epochs finds %s', ([, position, expected]) => {
  const link = { writer: 'c/4/x', position } as Partial<Link> as Link
  const found = (): number => continuedPosition(journal, names, link, 's3://b').lsn
  if (typeof expected === 'number') expect(found()).toBe(expected)
  else expect(found).toThrow(expect.objectContaining({ code: expected }))
})
