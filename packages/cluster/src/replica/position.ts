/** A place in the journal: an entry's number and the epoch whose leader made it. */
export interface JournalPosition {
  readonly lsn: number
  readonly epoch: number
}

/** The position before the very first entry. */
export const origin: JournalPosition = { lsn: 0, epoch: 0 }
