import type { EventReader } from '../../../../contract/api/read-api.js'
import type { LogEvent } from '../../../../contract/api/log-event.js'

/** Gets the first event before it is delivered. If the returned promise rejects, the consumer fails. */
export type CheckFirst = (event: LogEvent) => Promise<void> | undefined

/**
 * A consumer's new events. It reads one array from the reader at a time and returns its events one
 * by one.
 */
export class UpcomingEvents {
  readonly #batches: AsyncIterator<LogEvent[]>
  readonly #onArrival: () => void
  readonly #onFailure: (error: unknown) => void
  #checkFirst: CheckFirst | undefined
  #events: readonly LogEvent[] = []
  #at = 0
  #reading = false
  #isCaughtUp = false
  #closed = false

  /** `onArrival` is called when new events arrive after there were none. */
  constructor(
    reader: EventReader,
    onArrival: () => void,
    onFailure: (error: unknown) => void,
    checkFirst?: CheckFirst,
  ) {
    this.#checkFirst = checkFirst
    this.#batches = reader.batches()
    this.#onArrival = onArrival
    this.#onFailure = onFailure
  }

  /** True while it reads events that exist, as opposed to waiting for new ones. */
  get isReading(): boolean {
    return this.#reading && !this.#isCaughtUp
  }

  /** How many events were read, and not taken. */
  get count(): number {
    return Math.max(this.#events.length - this.#at, 0)
  }

  /** The id of the last event that was read, while some are in memory. */
  get lastId(): bigint | undefined {
    return this.#events.at(-1)?.id
  }

  /** Records that the reader waits for new events. */
  noteCaughtUp(): void {
    this.#isCaughtUp = true
  }

  /** Returns the next event if it was already read; otherwise starts to read it. */
  take(): LogEvent | undefined {
    const event = this.#events[this.#at]
    if (event !== undefined) this.#at++
    else if (!this.#reading) void this.#read()
    return event
  }

  /** Stops reading and calls no more callbacks. */
  async close(): Promise<void> {
    this.#closed = true
    this.#events = []
    await this.#batches.return?.()
  }

  async #read(): Promise<void> {
    this.#reading = true
    this.#isCaughtUp = false
    this.#events = []
    try {
      const { value, done } = await this.#batches.next()
      const check = done === true ? undefined : this.#checkFirst?.(value[0]!)
      this.#checkFirst = undefined
      if (check !== undefined) await check
      if (this.#closed || done === true) return
      this.#events = value
      this.#at = 0
      this.#reading = false
      this.#onArrival()
    } catch (error) {
      if (!this.#closed) this.#onFailure(error)
    }
  }
}
