import { GoetheError } from '@goethe/core'
import type { EpochHistory } from '../replica/epoch-history.js'
import type { JournalPosition } from '../replica/position.js'

/**
 * Checks whether the journal can bring the store beside it up to date.
 *
 * Throws GOETHE_CORRUPT if it cannot, because one of the two was lost or belongs to another member.
 * `isReplaced`: a snapshot has replaced the store, so the journal may have to be reset to it.
 */
export function checkStoreAndJournal(
  applied: JournalPosition,
  epochs: EpochHistory,
  isReplaced: boolean,
): 'fit' | 'journal-follows' {
  const { base, last } = epochs
  if (applied.lsn < base.lsn) {
    throw unfit(
      `the store ends with entry ${applied.lsn}, and the journal begins after ${base.lsn}`,
    )
  }
  if (applied.lsn > last.lsn) {
    // Only a snapshot can do that: otherwise the store applies only what is durable in the journal.
    if (isReplaced) return 'journal-follows'
    throw unfit(`the store ends with entry ${applied.lsn}, and the journal with ${last.lsn}`)
  }
  const epoch = epochs.epochAt(applied.lsn)
  if (epoch !== applied.epoch) {
    // The snapshot has replaced a store whose journal had diverged from the leader's.
    if (isReplaced) return 'journal-follows'
    throw unfit(
      `entry ${applied.lsn} is of epoch ${applied.epoch} in the store, and of ${epoch} in the journal`,
    )
  }
  return 'fit'
}

function unfit(how: string): GoetheError {
  return new GoetheError(
    'GOETHE_CORRUPT',
    `The member's store and its journal do not belong together: ${how}`,
  )
}
