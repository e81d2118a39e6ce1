/**
 * The payload sizes of journal entries, so that a limit in bytes can apply to what the journal
 * keeps. To stay small, it stores sums for steps of several entries, so its answers are exact only
 * to a step.
 */

/** The payload bytes of the entries after the previous mark, up to and including `lsn`. */
export interface SizeMark {
  readonly lsn: number
  readonly bytes: number
}

export class JournalSizes {
  readonly #stepBytes: number
  /** Ascending. `totalBytes` includes everything before the mark. */
  #marks: { lsn: number; bytes: number; totalBytes: number }[] = []
  /** The payload bytes that are no longer in the journal. */
  #trimmedBytes = 0

  constructor(stepBytes: number, marks: readonly SizeMark[] = []) {
    this.#stepBytes = stepBytes
    for (const { lsn, bytes } of marks) this.append(lsn, bytes)
  }

  get marks(): readonly SizeMark[] {
    return this.#marks.map(({ lsn, bytes }) => ({ lsn, bytes }))
  }

  append(lsn: number, bytes: number): void {
    const last = this.#marks.at(-1)
    if (last !== undefined && last.bytes + bytes <= this.#stepBytes) {
      last.lsn = lsn
      last.bytes += bytes
      last.totalBytes += bytes
    } else {
      this.#marks.push({ lsn, bytes, totalBytes: this.#totalBytes + bytes })
    }
  }

  /** Forgets the entries after `lsn`, but not the sizes of those that share a step with it. */
  truncate(lsn: number): void {
    const kept = this.#marks.findIndex((mark) => mark.lsn >= lsn)
    if (kept === -1) return
    this.#marks.length = kept + 1
    this.#marks[kept]!.lsn = lsn
  }

  /**
   * Forgets the entries up to `lsn`, but not the sizes of those that share a step with later
   * entries.
   */
  trim(lsn: number): void {
    while (this.#marks.length > 0 && this.#marks[0]!.lsn <= lsn) {
      this.#trimmedBytes = this.#marks.shift()!.totalBytes
    }
  }

  restart(): void {
    this.#marks = []
    this.#trimmedBytes = 0
  }

  /**
   * Returns the first lsn after which there are at most `bytesMax` payload bytes, or 0 if the whole
   * journal has no more than that.
   */
  behind(bytesMax: number): number {
    const surplus = this.#totalBytes - bytesMax
    if (surplus <= this.#trimmedBytes) return 0
    let [low, high] = [0, this.#marks.length - 1]
    while (low < high) {
      const middle = (low + high) >> 1
      if (this.#marks[middle]!.totalBytes >= surplus) high = middle
      else low = middle + 1
    }
    return this.#marks[low]!.lsn
  }

  /** Estimates the payload bytes after `lsn`. `baseLsn` is the last entry before the journal. */
  after(lsn: number, baseLsn: number): number {
    const at = this.#marks.findLastIndex((mark) => mark.lsn <= lsn) + 1
    const mark = this.#marks[at]
    if (mark === undefined) return 0
    const fromLsn = this.#marks[at - 1]?.lsn ?? baseLsn
    const share = Math.min((mark.lsn - lsn) / Math.max(mark.lsn - fromLsn, 1), 1)
    return this.#totalBytes - mark.totalBytes + Math.round(mark.bytes * share)
  }

  get #totalBytes(): number {
    return this.#marks.at(-1)?.totalBytes ?? this.#trimmedBytes
  }
}
