/**
 * The epochs that a journal holds, and the last entry of each (rule 9).
 *
 * One leader made all entries of an epoch. So two journals have the same entries of an epoch, up to
 * the end of the shorter one. This is enough to find where a follower's journal diverged from the
 * leader's.
 */
import { assert } from '@goethe/core/internal/basics'
import type { JournalPosition } from './position.js'

export class EpochHistory {
  // The last entry of each epoch, ascending in lsn and epoch. The first element stands for
  // everything before the journal.
  #ends: JournalPosition[]

  /** `base` is the last entry before the journal; `ends` the last entry of each epoch in it. */
  constructor(base: JournalPosition, ends: readonly JournalPosition[] = []) {
    this.#ends = [base, ...ends]
  }

  /**
   * The last entry before the journal: the last one that was trimmed, or that a snapshot contained.
   */
  get base(): JournalPosition {
    return this.#ends[0]!
  }

  get last(): JournalPosition {
    return this.#ends.at(-1)!
  }

  copy(): EpochHistory {
    return new EpochHistory(this.base, this.ends)
  }

  /** Adds an entry at the end. */
  append({ lsn, epoch }: JournalPosition): void {
    const last = this.last
    assert(lsn === last.lsn + 1, `entries are dense: ${lsn} came after ${last.lsn}`)
    assert(epoch >= last.epoch, `epochs never go down: ${epoch} came after ${last.epoch}`)
    if (epoch === last.epoch && this.#ends.length > 1) this.#ends.pop()
    this.#ends.push({ lsn, epoch })
  }

  /** Forgets all entries after `lsn`. */
  truncate(lsn: number): void {
    assert(lsn >= this.base.lsn, `a journal from ${this.base.lsn} on cannot be cut at ${lsn}`)
    if (lsn >= this.last.lsn) return
    while (this.#ends.length > 1 && this.#ends.at(-2)!.lsn >= lsn) this.#ends.pop()
    if (this.#ends.length > 1) this.#ends.push({ lsn, epoch: this.#ends.pop()!.epoch })
  }

  /** Makes `lsn` the last entry before the journal. */
  trim(lsn: number): void {
    if (lsn <= this.base.lsn) return
    const base = { lsn, epoch: this.epochAt(lsn) }
    this.#ends = [base, ...this.#ends.filter((end) => end.lsn > lsn)]
  }

  /** The epoch of an entry, or of the base. */
  epochAt(lsn: number): number {
    assert(
      lsn >= this.base.lsn && lsn <= this.last.lsn,
      `entry ${lsn} is not between ${this.base.lsn} and ${this.last.lsn}`,
    )
    return this.#ends.find((end) => end.lsn >= lsn)!.epoch
  }

  /**
   * Returns the last entry whose epoch is not above `epoch`, or undefined if all such entries were
   * trimmed.
   *
   * The leader sends this entry to a follower whose journal ends in `epoch`. The follower then
   * looks up the epoch of that answer in its own history, to drop every entry of a later epoch.
   */
  endOf(epoch: number): JournalPosition | undefined {
    return this.#ends.findLast((end) => end.epoch <= epoch)
  }

  /** The last entry of each epoch in the journal, ascending. */
  get ends(): readonly JournalPosition[] {
    return this.#ends.slice(1)
  }
}
