/**
 * Applies committed journal entries, in order, to the store that readers see. See rule 4 in
 * docs/internals/replication.md.
 */
import type { Effect } from './effect.js'
import type { JournalIndex } from './journal-index.js'

export class Applier {
  #commitLsn: number
  #appliedLsn: number
  #flushedLsn: number
  #applyingLsn: number
  #frozen = false

  constructor(
    appliedLsn: number,
    private readonly journal: JournalIndex,
    private readonly emit: (effect: Effect) => void,
  ) {
    this.#commitLsn = appliedLsn
    this.#appliedLsn = appliedLsn
    this.#flushedLsn = appliedLsn
    this.#applyingLsn = appliedLsn
  }

  /**
   * The last entry that this member knows to be committed and has in its journal. Never goes down.
   */
  get commitLsn(): number {
    return this.#commitLsn
  }

  get appliedLsn(): number {
    return this.#appliedLsn
  }

  /** The last applied entry that would survive a power loss. */
  get flushedLsn(): number {
    return this.#flushedLsn
  }

  get applying(): boolean {
    return this.#applyingLsn > this.#appliedLsn
  }

  /**
   * Raises `commitLsn` if `lsn` is higher, and continues to apply. Returns whether it was higher.
   */
  commit(lsn: number): boolean {
    const isHigher = lsn > this.#commitLsn
    if (isHigher) this.#commitLsn = lsn
    this.continue()
    return isHigher
  }

  applied(lsn: number, flushedLsn: number): void {
    this.#appliedLsn = lsn
    this.#flushedLsn = flushedLsn
    this.continue()
  }

  /**
   * Applies committed entries that are durable in this member's own journal: after a power loss the
   * store must not be ahead of the journal.
   */
  continue(): void {
    const toLsn = Math.min(this.#commitLsn, this.journal.durableLsn)
    if (this.#frozen || this.applying || toLsn <= this.#appliedLsn) return
    this.#applyingLsn = toLsn
    this.emit({ type: 'apply', fromLsn: this.#appliedLsn + 1, toLsn })
  }

  /** Stops applying entries, because a snapshot is about to replace the store. */
  freeze(): void {
    this.#frozen = true
  }

  /** Continues to apply, because no snapshot replaces the store after all. */
  thaw(): void {
    this.#frozen = false
    this.continue()
  }

  /** Continues after `lsn`, the last entry in the snapshot that has replaced the store. */
  restart(lsn: number): void {
    this.#frozen = false
    this.#commitLsn = Math.max(this.#commitLsn, lsn)
    this.#appliedLsn = lsn
    this.#flushedLsn = lsn
    this.#applyingLsn = lsn
  }
}
