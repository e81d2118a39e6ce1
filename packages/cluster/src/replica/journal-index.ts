/** What the state machine knows about the journal on disk: its entries, and which are durable. */
import { EpochHistory } from './epoch-history.js'
import { JournalSizes, type SizeMark } from './journal-sizes.js'
import type { JournalPosition } from './position.js'

/** The contents of a journal on disk, as found when it was opened. */
export interface JournalContents {
  /** The last entry before the journal. */
  readonly base: JournalPosition
  /** The last entry of each epoch, ascending. */
  readonly ends: readonly JournalPosition[]
  /** The sizes of its entries, ascending by lsn. */
  readonly sizes: readonly SizeMark[]
}

/**
 * Each write has a ticket, and writes finish in the order of their tickets. So a write that
 * finishes late does not make entries count as durable that have replaced the ones it wrote.
 */
export class JournalIndex {
  /** The payload sizes of the entries. */
  readonly sizes: JournalSizes
  #history: EpochHistory
  #durableLsn: number
  #ticket = 0
  // Oldest first; `lsn` is the last durable entry once this write is done.
  #writes: { ticket: number; lsn: number }[] = []

  constructor(contents: JournalContents, sizeStepBytes: number) {
    this.sizes = new JournalSizes(sizeStepBytes, contents.sizes)
    this.#history = new EpochHistory(contents.base, contents.ends)
    this.#durableLsn = this.#history.last.lsn
  }

  get history(): EpochHistory {
    return this.#history
  }

  get last(): JournalPosition {
    return this.#history.last
  }

  /** The epoch of an entry; undefined if the entry is not in the journal. */
  epochOf(lsn: number): number | undefined {
    const isWithin = lsn >= this.#history.base.lsn && lsn <= this.last.lsn
    return isWithin ? this.#history.epochAt(lsn) : undefined
  }

  /** The last entry that is fsynced. */
  get durableLsn(): number {
    return this.#durableLsn
  }

  /** Appends entries of one or several epochs, and returns the ticket of the write. */
  append(entries: readonly (JournalPosition & { readonly bytes: number })[]): number {
    for (const entry of entries) {
      this.#history.append(entry)
      this.sizes.append(entry.lsn, entry.bytes)
    }
    return this.#write(this.last.lsn)
  }

  /** Drops the entries after `lsn`, and returns the ticket of the write. */
  truncate(lsn: number): number {
    this.#history.truncate(lsn)
    this.sizes.truncate(lsn)
    this.#durableLsn = Math.min(this.#durableLsn, lsn)
    for (const write of this.#writes) write.lsn = Math.min(write.lsn, lsn)
    return this.#write(lsn)
  }

  trim(lsn: number): void {
    this.#history.trim(lsn)
    this.sizes.trim(lsn)
  }

  /** Starts over after a snapshot that ends at `base`. Unfinished writes no longer count. */
  restart(base: JournalPosition): void {
    this.#history = new EpochHistory(base)
    this.sizes.restart()
    this.#durableLsn = base.lsn
    this.#writes = []
  }

  /** The write with this ticket and all earlier ones are on disk. */
  written(ticket: number): void {
    while (this.#writes.length > 0 && this.#writes[0]!.ticket <= ticket) {
      this.#durableLsn = this.#writes.shift()!.lsn
    }
  }

  #write(lsn: number): number {
    this.#ticket += 1
    this.#writes.push({ ticket: this.#ticket, lsn })
    return this.#ticket
  }
}
