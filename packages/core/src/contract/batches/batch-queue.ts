/**
 * The queue of `runBatches`. That calls a worker's `run` with a handler that only adds each delivery here, and waits.
 * This class decides when a batch begins and which events it has. A *suspect* is a retried event, which may make its
 * batch fail again.
 */
import type { Delivery } from '../api/consumer-api.js'
import { elapsedMsOf } from '../clock.js'
import { nextTurn } from '../support/next-turn.js'
import type { BatchItem } from './batch-item.js'
import type { BatchSettings } from './batch-settings.js'
import type { BatchSplitter } from './batch-splitter.js'
import type { WaitingEvents } from './look-ahead.js'
import type { Suspects } from './suspects.js'

export class BatchQueue<Event> implements WaitingEvents<Event> {
  readonly #splitter: BatchSplitter<Event>
  readonly #suspects: Suspects
  readonly #settings: BatchSettings
  readonly #elapsedMs: () => number
  #waiting: BatchItem<Event>[] = []
  /** The earliest `dueMs` of the waiting items. */
  #dueMs = Infinity
  /** The events for which `run` waits, including those of running batches. */
  #heldCount = 0
  #runningCount = 0
  #isStopped = false
  #isStartDeferred = false
  #stopTimer: (() => void) | undefined

  constructor(splitter: BatchSplitter<Event>, suspects: Suspects, settings: BatchSettings) {
    this.#splitter = splitter
    this.#suspects = suspects
    this.#settings = settings
    this.#elapsedMs = elapsedMsOf(settings.clock)
  }

  get items(): readonly BatchItem<Event>[] {
    return this.#waiting
  }

  get isFull(): boolean {
    return this.#heldCount >= this.#settings.heldMax
  }

  /** Settles as a handler of `run` would for this event. */
  add(event: Event, delivery: Delivery): Promise<void> {
    this.#heldCount++
    const handled = new Promise<void>((resolve, reject) => {
      // A last attempt after a crash comes alone, so each of them would wait in vain.
      const waitMs = delivery.attempt > 1 ? 0 : this.#settings.waitMs
      const dueMs = waitMs === 0 ? -Infinity : this.#elapsedMs() + waitMs
      const isSuspect = this.#suspects.check(delivery)
      this.put({ event, delivery, dueMs, isSuspect, settledBy: undefined, resolve, reject })
    })
    handled.then(this.#release, this.#release)
    return handled
  }

  put(item: BatchItem<Event>, index = this.#waiting.length): void {
    this.#waiting.splice(index, 0, item)
    this.#dueMs = Math.min(this.#dueMs, item.dueMs)
    this.#plan()
  }

  take(matches: (item: BatchItem<Event>) => boolean, countMax = Infinity): BatchItem<Event>[] {
    const [taken, left]: [BatchItem<Event>[], BatchItem<Event>[]] = [[], []]
    for (const item of this.#waiting) {
      if (taken.length < countMax && matches(item)) taken.push(item)
      else left.push(item)
    }
    this.#waiting = left
    this.#dueMs = left.reduce((first, { dueMs }) => Math.min(first, dueMs), Infinity)
    return taken
  }

  /** No more events will come, so no batch waits for them. */
  stopWaiting(): void {
    this.#isStopped = true
    this.#splitter.stop()
    this.#plan()
  }

  readonly #release = (): void => void this.#heldCount--

  #plan(): void {
    if (!this.#mayStart()) return
    if (this.#waiting.length >= this.#settings.size) return void this.#start()
    const leftMs = this.#leftMs()
    if (leftMs <= 0) return void this.#startAfterTurn()
    this.#stopTimer ??= this.#settings.clock.setTimer(() => {
      this.#stopTimer = undefined
      this.#plan()
    }, Math.ceil(leftMs))
  }

  #mayStart(): boolean {
    return this.#waiting.length > 0 && this.#runningCount < this.#settings.concurrency
  }

  #leftMs(): number {
    return this.#isStopped ? 0 : this.#dueMs - this.#elapsedMs()
  }

  /** The events that arrive together get into one batch. A manual clock would not fire a timer of 0 ms. */
  async #startAfterTurn(): Promise<void> {
    if (this.#isStartDeferred) return
    this.#isStartDeferred = true
    await nextTurn()
    this.#isStartDeferred = false
    if (this.#mayStart() && this.#leftMs() <= 0) void this.#start()
    else this.#plan()
  }

  async #start(): Promise<void> {
    this.#stopTimer?.()
    this.#stopTimer = undefined
    const mixedSize = Math.min(this.#waiting.length, this.#settings.size)
    const items = this.#takeBatch()
    // A service may fail now and then. So suspects get as many calls for an attempt as the halves of a mixed batch give.
    const repeats = items[0]!.isSuspect ? Math.ceil(Math.log2(mixedSize / items.length)) : 0
    this.#runningCount++
    const handled = this.#splitter.handle(items, this, repeats)
    this.#plan()
    await handled
    this.#runningCount--
    this.#plan()
  }

  /** Suspects get batches of their own, so that they make no other events fail again. */
  #takeBatch(): BatchItem<Event>[] {
    const { size } = this.#settings
    const others = this.#waiting.filter(({ isSuspect }) => !isSuspect)
    // In an outage, all calls fail anyway, and a batch of only retries would use their attempts sooner.
    // The splitter pauses between calls while they keep failing.
    if (others.length === this.#waiting.length || this.#splitter.isPausing)
      return this.take(() => true, size)
    const nowMs = this.#elapsedMs()
    const areOthersDue = others.length >= size || others.some(({ dueMs }) => dueMs <= nowMs)
    const takesSuspects = this.#waiting[0]!.isSuspect || !areOthersDue
    return this.take(({ isSuspect }) => isSuspect === takesSuspects, size)
  }
}
