/**
 * Tells which entries of the journal are old, without a time for each. It notes the number (`lsn`) of the last entry
 * once in each period, and returns the one that it noted before.
 */
export class AgedEntries {
  #mark: { readonly lsn: number; readonly atMs: number } | undefined
  #lsn = 0

  /** Returns an entry that was the last one between `ageMs` and twice as long ago; 0 at first. */
  lsnAt(nowMs: number, lastLsn: number, ageMs: number): number {
    if (this.#mark === undefined || nowMs - this.#mark.atMs >= ageMs) {
      this.#lsn = this.#mark?.lsn ?? 0
      this.#mark = { lsn: lastLsn, atMs: nowMs }
    }
    return this.#lsn
  }
}
