/** Turns arrays of events into the iterator behind `for await (const event of reader)`, for reads and cursors. */
import type { LogEvent } from '../api/log-event.js'

/** Arrays of at least one event each. */
export interface EventBatches {
  next(): Promise<IteratorResult<LogEvent[], undefined>>
  return(): Promise<unknown>
  /** True if the last array must not be handed out further, as after an erasure or an abort. */
  readonly isStale?: boolean
  /** Reads the rest of the last array again. */
  rewind?(unread: readonly LogEvent[]): void
}

/** Returns single events. Only the first event of each array waits for a read. */
export class EventIterator implements AsyncIterableIterator<LogEvent> {
  /** The event that it has returned last. */
  last: LogEvent | undefined
  readonly #batches: EventBatches
  readonly #onEnd: () => void
  #events: LogEvent[] = []
  #at = 0
  /** The fetch of the next array, while it is in flight. Further calls of `next` wait for it. */
  #refill: Promise<unknown> | undefined

  constructor(batches: EventBatches, onEnd: () => void) {
    this.#batches = batches
    this.#onEnd = onEnd
  }

  [Symbol.asyncIterator](): this {
    return this
  }

  next(): Promise<IteratorResult<LogEvent, undefined>> {
    if (this.#refill === undefined && this.#at < this.#events.length) {
      if (!this.#batches.isStale) {
        return Promise.resolve({ done: false, value: (this.last = this.#events[this.#at++]!) })
      }
      this.#batches.rewind?.(this.#events.slice(this.#at))
      this.#events = []
    }
    return this.#refill === undefined ? this.#take() : this.#refill.then(() => this.next())
  }

  async return(): Promise<IteratorResult<LogEvent, undefined>> {
    this.#events = []
    this.#at = 0
    this.#onEnd()
    await this.#batches.return()
    return { done: true, value: undefined }
  }

  #take(): Promise<IteratorResult<LogEvent, undefined>> {
    const taken = this.#batches.next().then((batch): IteratorResult<LogEvent, undefined> => {
      this.#refill = undefined
      if (batch.done) {
        this.#onEnd()
        return { done: true, value: undefined }
      }
      this.#events = batch.value
      this.#at = 1
      return { done: false, value: (this.last = batch.value[0]!) }
    })
    this.#refill = taken.catch(() => {
      this.#refill = undefined
      this.#onEnd()
    })
    return taken
  }
}
