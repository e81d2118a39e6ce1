/**
 * Frees the disk space of removed events in the background, once they take enough space.
 * It compacts one part after the other, with pauses.
 */
import { type Clock, elapsedMsOf } from '../../clock.js'
import { type SizedRange, bytesOfAll, jointRanges } from './joint-ranges.js'
import { leftovers } from './leftovers.js'
import { StepPauses } from '../step-pauses.js'
import {
  closingCompactionMs,
  compactionBytesMin,
  compactionEntriesMin,
  compactionDelayMs,
  leftoversDelayMs,
} from '../../limits.js'
import type { EmptyRange, RemovedEvents, RemovedRange } from '../../store/removed-events.js'
import type { Store } from '../../store/store.js'
import { StoreCompaction } from '../../store/store-compaction.js'

export class SpaceRecovery {
  readonly #store: Store
  readonly #removed: RemovedEvents
  readonly #clock: Clock
  readonly #elapsedMs: () => number
  readonly #pauses: StepPauses
  readonly #compaction: StoreCompaction | undefined
  /** The bytes of ranges that are too small for a compaction. If a range grows, a new object replaces it. */
  readonly #small = new WeakMap<RemovedRange, number>()
  #cancelLeftovers: (() => void) | undefined
  #cancelNext: (() => void) | undefined
  #cancelJoint: (() => void) | undefined
  #work: Promise<void> = Promise.resolve()
  #isClosed = false

  constructor(store: Store, removed: RemovedEvents, clock: Clock) {
    this.#store = store
    this.#removed = removed
    this.#clock = clock
    this.#elapsedMs = elapsedMsOf(clock)
    this.#pauses = new StepPauses(clock, 'background')
    this.#compaction = StoreCompaction.of(store.root)
  }

  /** Starts the background work. Does nothing if the store has no compaction. */
  start(): void {
    const compaction = this.#compaction
    if (compaction === undefined) return
    this.#removed.onChange = () => {
      if (this.#isClosed) return
      this.#cancelNext ??= this.#after(compactionDelayMs, async () => {
        this.#cancelNext = undefined
        await this.#compactRemoved(compaction, () => !this.#isClosed)
        this.#planJoint(compaction)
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
    this.#cancelJoint?.()
    this.#pauses.end()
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
      await this.#compactTaken(compaction, taken.range, [taken], mayGoOn)
    }
  }

  /** Compacts small ranges together, once trims and merges pause. */
  #planJoint(compaction: StoreCompaction): void {
    this.#cancelJoint?.()
    const isQuiet = (): boolean => !this.#isClosed && this.#cancelNext === undefined
    if (!isQuiet()) return
    const small = this.#removed
      .ranges()
      .map((one) => ({ ...one, bytes: this.#small.get(one) ?? 0 }))
    if (bytesOfAll(small) < compactionBytesMin) return
    this.#cancelJoint = this.#after(compactionDelayMs, async () => {
      if (!isQuiet()) return
      for await (const { range, parts } of jointRanges(compaction, small)) {
        const taken = parts.map((part) => this.#removed.take(part))
        await this.#compactTaken(compaction, range, taken, () => !this.#isClosed)
        if (!isQuiet()) return
      }
    })
  }

  /** Compacts a range around some removed ones. These wait again unless it reaches the end. */
  async #compactTaken(
    compaction: StoreCompaction,
    range: EmptyRange,
    removed: readonly RemovedRange[],
    mayGoOn: () => boolean,
  ): Promise<void> {
    let isDone = false
    try {
      isDone = await this.#inParts(compaction, range, mayGoOn)
    } finally {
      if (!isDone) for (const one of removed) this.#removed.add(one)
    }
  }

  /** Frees the space of events that were removed before the log was opened. */
  async #compactLeftovers(compaction: StoreCompaction): Promise<void> {
    const mayGoOn = (): boolean => !this.#isClosed
    const small: SizedRange[] = []
    for await (const range of leftovers(this.#store, compaction)) {
      if (!mayGoOn()) return
      const bytes = await compaction.sizeOf(range)
      if (bytes < compactionBytesMin) small.push({ range, bytes })
      else await this.#inParts(compaction, range, mayGoOn)
    }
    for await (const { range } of jointRanges(compaction, small)) {
      await this.#inParts(compaction, range, mayGoOn)
    }
  }

  async #isWorthwhile(compaction: StoreCompaction, removed: RemovedRange): Promise<boolean> {
    if ((removed.entries ?? 0) >= compactionEntriesMin) return true
    if (this.#small.has(removed)) return false
    const bytes = await compaction.sizeOf(removed.range)
    if (bytes >= compactionBytesMin) return true
    this.#small.set(removed, bytes)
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
      await this.#pauses.run(() => compaction.compact(part))
    }
    return true
  }
}

/** Ignores an error, because the next append fails in the same way and reports it to its caller. */
function ignore(): void {}
