import { SharedLoads } from './shared-loads.js'

interface Entry<State> {
  state: State
  /** Number of states that were loaded before this one. */
  readonly loaded: number
  /** True if the state was used again since eviction last checked it. */
  isUsed: boolean
}

/**
 * A bounded cache of states that the log derives from stored entries. It loads a state at its first use.
 *
 * It has two queues. The states that were loaded last are on probation in `#new`. When that is full, its oldest state
 * is evicted, unless it was used again or `#proven` can make room. That main queue evicts by the second-chance rule. So
 * most states stay when a program cycles through more of them than there is room for. A cache that drops the least
 * recently used state would then load each one again.
 */
export class LoadedStates<State> {
  readonly #max: number
  readonly #read: (name: string) => Promise<State>
  /** Maximum number of new states. */
  readonly #newMax: number
  /** In the order in which they were loaded. */
  readonly #new = new Map<string, Entry<State>>()
  /** In the order of eviction. A state that was used since its last check gets a second chance. */
  readonly #proven = new Map<string, Entry<State>>()
  /** The oldest states. A new iterator would first pass all entries that were deleted before them. */
  readonly #oldestNew = this.#new.entries()
  readonly #oldestProven = this.#proven.entries()
  #loads = 0
  readonly #loading = new SharedLoads<State>()
  #pins = 0

  /** Keeps about `max` states; `read` loads one. */
  constructor(max: number, read: (name: string) => Promise<State>) {
    this.#max = max
    this.#newMax = Math.floor(max / newShare)
    this.#read = read
  }

  /** The state, if it is loaded. */
  peek(name: string): State | undefined {
    const entry = this.#find(name)
    if (entry === undefined) return undefined
    // The call that loads a state uses it several times, which says nothing about later calls.
    if (this.#loads - entry.loaded > this.#newMax / 2) entry.isUsed = true
    return entry.state
  }

  /** The state, if it is loaded or can be loaded at once. Otherwise use `load`, which also reports errors. */
  loadNow(name: string): State | undefined {
    const known = this.peek(name)
    if (known !== undefined || this.#loading.has(name)) return known
    try {
      const state = this.readNow(name)
      return state && this.#keep(name, state)
    } catch {
      return undefined
    }
  }

  /** Returns undefined if the state needs `read`. */
  protected readNow(_name: string): State | undefined {
    return undefined
  }

  /** Called with a state that leaves the cache. It is still up to date. */
  protected onEvicted(_state: State): void {}

  /** Rejects as `read` does. That is called only if the state is neither loaded nor being loaded. */
  async load(name: string): Promise<State> {
    const known = this.loadNow(name)
    if (known !== undefined) return known
    return this.#loading.run(
      name,
      () => this.#read(name),
      (state, isStale) => (isStale ? this.load(name) : this.#keep(name, state)),
    )
  }

  /** Replaces a loaded state with what was written. If a load is in progress, it starts again. */
  replace(name: string, state: State): void {
    const entry = this.#find(name)
    if (entry === undefined) this.invalidate(name)
    else entry.state = state
  }

  /** Call this when the stored entries of a state change that is not loaded. A load in progress starts again. */
  invalidate(name: string): void {
    this.#loading.invalidate(name)
  }

  /** Keeps all states until `unpin`, because a commit has loaded the ones that it needs. */
  pin(): void {
    this.#pins++
  }

  unpin(): void {
    this.#pins--
    this.#evict()
  }

  #keep(name: string, state: State): State {
    this.#new.set(name, { state, loaded: this.#loads++, isUsed: false })
    this.#evict()
    return state
  }

  #find(name: string): Entry<State> | undefined {
    return this.#proven.get(name) ?? this.#new.get(name)
  }

  #evict(): void {
    if (this.#pins > 0) return
    while (this.#new.size > this.#newMax) {
      const [oldest, entry] = this.#oldestNew.next().value!
      this.#new.delete(oldest)
      if (entry.isUsed || this.#hasRoom()) this.#prove(oldest, entry)
      else this.onEvicted(entry.state)
    }
    while (this.#new.size + this.#proven.size > this.#max) this.#hasRoom()
  }

  /**
   * Whether there is room for another proven state. If there is none, this checks the next one of them: it is evicted,
   * or moves to the end of the queue if it was used.
   */
  #hasRoom(): boolean {
    if (this.#proven.size < this.#max - this.#newMax) return true
    const [next, entry] = this.#oldestProven.next().value!
    this.#proven.delete(next)
    if (!entry.isUsed) {
      this.onEvicted(entry.state)
      return true
    }
    this.#prove(next, entry)
    entry.isUsed = false
    return false
  }

  /** Puts a state at the end of the main queue. */
  #prove(name: string, entry: Entry<State>): void {
    entry.isUsed = true
    this.#proven.set(name, entry)
  }
}

/** One in this many states may be new. */
const newShare = 16
