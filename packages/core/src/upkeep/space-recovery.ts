/**
 * Frees the disk space of removed events in the background, once they take enough space.
 * It compacts one part after the other, with pauses.
 */
import { type Clock, elapsedMsOf } from '../clock.js'
import { leftovers } from './leftovers.js'
import { Pace } from './pace.js'
import {
  closingCompactionMs,
  compactionBytesMin,
  compactionEntriesMin,
  compactionDelayMs,
  leftoversDelayMs,
} from '../limits.js'
import type { EmptyRange, RemovedEvents, RemovedRange } from '../store/removed-events.js'
import type { Store } from '../store/store.js'
import { StoreCompaction } from '../store/store-compaction.js'

export class SpaceRecovery {
  readonly #store: Store
  readonly #removed: RemovedEvents
  readonly #clock: Clock
  readonly #elapsedMs: () => number
  readonly #pace: Pace
  readonly #compaction: StoreCompaction | undefined
  /** Ranges that are too small for a compaction. If a range grows, a new object replaces it. */
  readonly #small = new WeakSet<RemovedRange>()
  #cancelLeftovers: (() => void) | undefined
  #cancelNext: (() => void) | undefined
  #work: Promise<void> = Promise.resolve()
  #isClosed = false

  constructor(store: Store, removed: RemovedEvents, clock: Clock) {
    this.#store = store
    this.#removed = removed
    this.#clock = clock
    this.#elapsedMs = elapsedMsOf(clock)
    this.#pace = new Pace(clock, 'background')
    this.#compaction = StoreCompaction.of(store.root)
  }

  /** Starts the background work. Does nothing if the store has no compaction. */
  start(): void {
    const compaction = this.#compaction
    if (compaction === undefined) return
    this.#removed.onChange = () => {
      if (this.#isClosed) return
      this.#cancelNext ??= this.#after(compactionDelayMs, () => {
        this.#cancelNext = undefined
        return this.#compactRemoved(compaction, () => !this.#isClosed)
      })
    }
    this.#cancelLeftovers = this.#after(leftoversDelayMs, () => this.#compactLeftovers(compaction))
  }

  /**
   * Stops the background work. Before the store closes its files, it compacts the latest removed
   * events as far as time allows. If the files stay open, this continues in the background.
   */
  async close(): Promise<void> {
    this.#isClosed = true
    this.#cancelLeftovers?.()
    this.#cancelNext?.()
    this.#pace.end()
    await this.#work
    if (this.#compaction === undefined) return
    const { closesFiles } = this.#store
    const endMs = this.#elapsedMs() + closingCompactionMs
    const hasTime = (): boolean => !closesFiles || this.#elapsedMs() < endMs
    const rest = this.#compactRemoved(this.#compaction, hasTime).catch(ignore)
    if (closesFiles) await rest
  }

  /** Runs a task after a delay, and after the current one has ended. */
  #after(delayMs: number, run: () => Promise<void>): () => void {
    const begin = (): void => {
      this.#work = this.#work.then(run).catch(ignore)
    }
    return this.#clock.setTimer(begin, delayMs, 'background')
  }

  async #compactRemoved(compaction: StoreCompaction, mayGoOn: () => boolean): Promise<void> {
    for (const removed of this.#removed.ranges()) {
      if (!mayGoOn()) return
      if (!(await this.#isWorthwhile(compaction, removed))) continue
      const taken = this.#removed.take(removed)
      let isDone = false
      try {
        isDone = await this.#inParts(compaction, taken.range, mayGoOn)
      } finally {
        if (!isDone) this.#removed.add(taken)
      }
    }
  }

  /** Frees the space of events that were removed before the log was opened. */
  async #compactLeftovers(compaction: StoreCompaction): Promise<void> {
    const mayGoOn = (): boolean => !this.#isClosed
    for (const range of await leftovers(this.#store)) {
      if (!mayGoOn()) return
      if ((await compaction.sizeOf(range)) < compactionBytesMin) continue
      await this.#inParts(compaction, range, mayGoOn)
    }
  }

  async #isWorthwhile(compaction: StoreCompaction, removed: RemovedRange): Promise<boolean> {
    if ((removed.entries ?? 0) >= compactionEntriesMin) return true
    if (this.#small.has(removed)) return false
    if ((await compaction.sizeOf(removed.range)) >= compactionBytesMin) return true
    this.#small.add(removed)
    return false
  }

  /** Compacts each part of a range. Returns true if it reached the end of the range. */
  async #inParts(
    compaction: StoreCompaction,
    range: EmptyRange,
    mayGoOn: () => boolean,
  ): Promise<boolean> {
    for await (const part of compaction.parts(range)) {
      if (!mayGoOn()) return false
      await this.#pace.run(() => compaction.compact(part))
    }
    return true
  }
}

/** Ignores an error, because the next append fails in the same way and reports it to its caller. */
function ignore(): void {}
