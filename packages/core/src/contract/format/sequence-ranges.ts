/** Sequences from `from` to `to`, both included; `toId` is the id of the event at `to`. */
export interface SequenceRange {
  from: number
  to: number
  toId: bigint
}

/**
 * A set of sequences, stored as separate ranges in ascending order. It holds the events that were
 * acknowledged after a consumer's committed position.
 */
export class SequenceRanges {
  /** No range changes, because records share them. */
  readonly #ranges: SequenceRange[]
  #copy: readonly SequenceRange[] | undefined

  constructor(ranges: readonly SequenceRange[] = []) {
    this.#ranges = ranges.map(({ from, to, toId }) => ({ from, to, toId }))
  }

  /** Number of sequences in the set. */
  get count(): number {
    return this.#ranges.reduce((count, { from, to }) => count + to - from + 1, 0)
  }

  /** The same array until the set changes. */
  toArray(): readonly SequenceRange[] {
    return (this.#copy ??= this.#ranges.slice())
  }

  has(sequence: number): boolean {
    const range = this.#ranges[this.#search(sequence)]
    return range !== undefined && range.from <= sequence
  }

  /** The sequences from `from` to `to` that are not in the set. */
  *missing(from: number, to: number): Generator<number, void, undefined> {
    let next = from
    for (let at = this.#search(from); next <= to; at++) {
      const range = this.#ranges[at]
      for (const end = Math.min(to + 1, range?.from ?? Infinity); next < end; next++) yield next
      next = (range?.to ?? to) + 1
    }
  }

  /** Adds sequences; the set may already contain some of them. */
  add({ from, to, toId }: SequenceRange): void {
    this.#copy = undefined
    const first = this.#search(from - 1)
    const before = this.#ranges[first]
    if (before?.to === from - 1 && to + 1 < (this.#ranges[first + 1]?.from ?? Infinity)) {
      // The usual case: the next one in order.
      this.#ranges[first] = { from: before.from, to, toId }
      return
    }
    let behind = first
    const merged = { from, to, toId }
    for (; behind < this.#ranges.length && this.#ranges[behind]!.from <= to + 1; behind++) {
      const range = this.#ranges[behind]!
      merged.from = Math.min(merged.from, range.from)
      if (range.to <= merged.to) continue
      merged.to = range.to
      merged.toId = range.toId
    }
    this.#ranges.splice(first, behind - first, merged)
  }

  /** Removes and returns the range that starts with this sequence, if there is one. */
  takeFrom(sequence: number): SequenceRange | undefined {
    if (this.#ranges[0]?.from !== sequence) return undefined
    this.#copy = undefined
    return this.#ranges.shift()
  }

  /** The index of the first range that ends at or after the sequence. */
  #search(sequence: number): number {
    let low = 0
    let high = this.#ranges.length
    while (low < high) {
      const middle = (low + high) >>> 1
      if (this.#ranges[middle]!.to < sequence) low = middle + 1
      else high = middle
    }
    return low
  }
}
