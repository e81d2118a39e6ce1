/**
 * Each commit of a cursor needs an unchanging copy of its counts of attempts. Behind the backlog of one `orderBy` value
 * or one tenant there are tens of thousands, of which a commit changes few. So successive snapshots share one copy, and
 * each has only the changes since that copy.
 */
type Counts = ReadonlyMap<number, number>

/** The new counts by sequence. Undefined removes one. */
type Changes = ReadonlyMap<number, number | undefined>

export class AttemptSnapshot implements Counts {
  readonly size: number
  readonly #base: Counts
  readonly #changes: Changes

  constructor(base: Counts, changes: Changes) {
    this.#base = base
    this.#changes = changes
    let { size } = base
    for (const [sequence, count] of changes)
      size += Number(count !== undefined) - Number(base.has(sequence))
    this.size = size
  }

  /** The sequences in which two maps may differ; undefined if only a full comparison can tell. */
  static differences(one: Counts, other: Counts): Set<number> | undefined {
    if (!(#base in one && #base in other) || one.#base !== other.#base) return undefined
    return new Set([...one.#changes.keys(), ...other.#changes.keys()])
  }

  get(sequence: number): number | undefined {
    return (this.#changes.has(sequence) ? this.#changes : this.#base).get(sequence)
  }

  has(sequence: number): boolean {
    return this.get(sequence) !== undefined
  }

  forEach(visit: (count: number, sequence: number, all: Counts) => void): void {
    for (const [sequence, count] of this) visit(count, sequence, this)
  }

  *entries(): ReturnType<Counts['entries']> {
    for (const entry of this.#base) if (!this.#changes.has(entry[0])) yield entry
    for (const [sequence, count] of this.#changes) if (count !== undefined) yield [sequence, count]
  }

  *keys(): ReturnType<Counts['keys']> {
    for (const [sequence] of this) yield sequence
  }

  *values(): ReturnType<Counts['values']> {
    for (const [, count] of this) yield count
  }

  [Symbol.iterator](): ReturnType<Counts['entries']> {
    return this.entries()
  }
}

/** Counts that change, and make snapshots of themselves. */
export class AttemptCounts {
  readonly #counts: Map<number, number>
  /** The shared copy and the changes since. Undefined while a whole copy costs little more than the changes. */
  #shared: { base: Counts; changes: Map<number, number | undefined> } | undefined

  constructor(counts: Counts) {
    this.#counts = new Map(counts)
  }

  get current(): Counts {
    return this.#counts
  }

  /** Undefined removes the count. */
  set(sequence: number, count: number | undefined): void {
    if (count !== undefined) this.#counts.set(sequence, count)
    else if (this.#counts.size === 0 || !this.#counts.delete(sequence)) return
    if (this.#shared === undefined) return
    const { base, changes } = this.#shared
    // Each snapshot copies the changes, so their best number is about the square root of all counts.
    if (changes.set(sequence, count).size ** 2 > 4 * base.size) this.#shared = undefined
  }

  /** A copy without the counts of these sequences. */
  snapshot(without: readonly number[]): Counts {
    if (this.#counts.size - without.length < sharedCountsMin) {
      const copy = new Map(this.#counts)
      for (const sequence of without) copy.delete(sequence)
      return copy
    }
    this.#shared ??= { base: new Map(this.#counts), changes: new Map() }
    const changes = new Map(this.#shared.changes)
    for (const sequence of without) changes.set(sequence, undefined)
    return new AttemptSnapshot(this.#shared.base, changes)
  }
}

/** Fewer counts are quick to copy. */
const sharedCountsMin = 1000
