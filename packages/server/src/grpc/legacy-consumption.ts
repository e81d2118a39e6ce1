/**
 * The state of one `Consume` stream of the original protocol. It delivers the events of one topic,
 * and commits each before it looks for the next. Reading through the consumer's cursor takes the
 * cursor over from other readers. This happens only if there is something to read, so a client that
 * polls an idle topic writes nothing.
 */
import { GoetheError, type LogEvent } from '@goethe/core'
import type { ServedCursor, ServedLog } from '../store/served-log.js'

export class LegacyConsumption {
  readonly #log: ServedLog
  readonly #cursor: ServedCursor
  readonly #signal: AbortSignal
  #events: AsyncIterableIterator<LogEvent> | undefined
  #sent: LogEvent | undefined

  /**
   * Starts at the event with the id `from` or the next one after it. Without `from`, it starts at
   * the cursor's position.
   */
  constructor(
    log: ServedLog,
    names: { topic: string; consumer: string },
    from: bigint | undefined,
    signal: AbortSignal,
  ) {
    this.#log = log
    // The protocol has no way to accept a loss, and promises the nearest event.
    this.#cursor = log.cursor(names.topic, names.consumer, { skipTrimmed: true })
    this.#signal = signal
    // A client that names an event wants to read from there, even if that moves the cursor back.
    if (from !== undefined) this.#read(from)
  }

  /** Returns the next event, or undefined at the end of the topic. */
  async next(): Promise<LogEvent | undefined> {
    for (;;) {
      const next = await this.#events?.next()
      if (next?.done === false) {
        this.#sent = next.value
        return next.value
      }
      // The last read ended where the topic ended when that read began. There may be more by now.
      if ((await this.#cursor.lag()) === 0) return undefined
      this.#read(undefined)
    }
  }

  /** Commits all events up to and including this one. */
  async commit(id: bigint): Promise<void> {
    if (this.#sent?.id === id) {
      await this.#cursor.commit(this.#sent)
      return
    }
    // The event was sent on another stream. Looking it up also checks the right to read.
    const { topic } = this.#cursor
    const event = await this.#log.seek(topic, id)
    if (event?.id !== id) {
      throw new GoetheError('GOETHE_EVENT_NOT_FOUND', `Topic '${topic}' has no event ${id}`, {
        details: { topic },
      })
    }
    await this.#cursor.commit(event)
    // The next read starts after the committed event.
    await this.close()
  }

  /** Ends the current read. */
  async close(): Promise<void> {
    const events = this.#events
    this.#events = undefined
    await events?.return?.()
  }

  #read(from: bigint | undefined): void {
    const reader = this.#cursor.read({ from, signal: this.#signal })
    this.#events = reader[Symbol.asyncIterator]()
  }
}
