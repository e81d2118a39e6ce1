/** A position in the journal: an entry's log sequence number, and the epoch (term) of the leader that made it. */
export interface JournalPosition {
  readonly lsn: number
  readonly epoch: number
}

/** The position before the very first entry. */
export const origin: JournalPosition = { lsn: 0, epoch: 0 }
