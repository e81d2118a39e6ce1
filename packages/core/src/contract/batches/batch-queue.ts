/** Collects the deliveries of `run`, and decides when a batch begins. */
import type { Delivery } from '../api/consumer-api.js'
import { elapsedMsOf } from '../clock.js'
import { nextTurn } from '../support/next-turn.js'
import type { BatchItem } from './batch-call.js'
import type { BatchSettings } from './batch-settings.js'
import type { BatchSplitter } from './batch-splitter.js'

interface WaitingItem<Event> extends BatchItem<Event> {
  /** When it stops waiting for a full batch. */
  readonly dueMs: number
}

export class BatchQueue<Event> {
  readonly #splitter: BatchSplitter<Event>
  readonly #settings: BatchSettings
  readonly #elapsedMs: () => number
  readonly #waiting: WaitingItem<Event>[] = []
  /** The earliest `dueMs` of the waiting items. */
  #dueMs = Infinity
  #runningCount = 0
  #isStopped = false
  #isTurnAwaited = false
  #stopTimer: (() => void) | undefined

  constructor(splitter: BatchSplitter<Event>, settings: BatchSettings) {
    this.#splitter = splitter
    this.#settings = settings
    this.#elapsedMs = elapsedMsOf(settings.clock)
  }

  /** Settles as a handler of `run` would for this event. */
  add(event: Event, delivery: Delivery): Promise<void> {
    return new Promise((resolve, reject) => {
      // A last attempt after a crash comes alone, so each of them would wait in vain.
      const waitMs = delivery.attempt > 1 ? 0 : this.#settings.waitMs
      const dueMs = waitMs === 0 ? -Infinity : this.#elapsedMs() + waitMs
      this.#waiting.push({ event, delivery, isSettled: false, resolve, reject, dueMs })
      this.#dueMs = Math.min(this.#dueMs, dueMs)
      this.#plan()
    })
  }

  /** No more events will come, so no batch waits for them. */
  stopWaiting(): void {
    this.#isStopped = true
    this.#splitter.stop()
    this.#plan()
  }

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
    if (this.#isTurnAwaited) return
    this.#isTurnAwaited = true
    await nextTurn()
    this.#isTurnAwaited = false
    if (this.#mayStart() && this.#leftMs() <= 0) void this.#start()
    else this.#plan()
  }

  async #start(): Promise<void> {
    this.#stopTimer?.()
    this.#stopTimer = undefined
    const items = this.#waiting.splice(0, this.#settings.size)
    this.#dueMs = this.#waiting.reduce((first, { dueMs }) => Math.min(first, dueMs), Infinity)
    this.#runningCount++
    const handled = this.#splitter.handle(items)
    this.#plan()
    await handled
    this.#runningCount--
    this.#plan()
  }
}
