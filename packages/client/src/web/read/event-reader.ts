/** Iterates over events that come from a server in batches. */
import type { AbortSignalLike, DisposableReader, LogEvent } from '@goethe/core'
import { abortedError } from '@goethe/core/internal/basics'
import { EventIterator, SequenceGaps, readsAgainAfter } from '@goethe/core/internal/read'

/** The events of one iteration. */
export interface EventSource {
  /** Returns at least one event, or undefined at the end. */
  next(): Promise<LogEvent[] | undefined>
  /** Ends the connection, if there is one. */
  close(): void
}

/** Makes a source reject if the sequences of a topic have a gap. */
export function withoutGaps(source: EventSource): EventSource {
  const gaps = new SequenceGaps()
  return {
    async next() {
      const events = await source.next()
      return events && gaps.check(events)
    },
    close: () => source.close(),
  }
}

export class WebReader<Event extends LogEvent = LogEvent> implements DisposableReader<Event> {
  /** A concurrent trim or deletion may have left a gap in the events, and a page does not tell that. */
  readonly mayBeTorn: boolean = true
  readonly #open: () => EventSource | Promise<EventSource>
  readonly #signal: AbortSignalLike | undefined
  readonly #readsAgain: boolean
  readonly #running = new Set<Batches | EventIterator>()

  /** With `readsAgain`, `toArray` begins again if a trim overtakes it. */
  constructor(
    open: () => EventSource | Promise<EventSource>,
    signal: AbortSignalLike | undefined,
    readsAgain = false,
  ) {
    this.#readsAgain = readsAgain
    this.#signal = signal
    this.#open = open
  }

  [Symbol.asyncIterator](): AsyncIterableIterator<Event> {
    const events: EventIterator = new EventIterator(new Batches(this.#open, this.#signal), () =>
      this.#running.delete(events),
    )
    this.#running.add(events)
    return events as AsyncIterableIterator<Event>
  }

  batches(): AsyncIterableIterator<Event[]> {
    const batches: Batches = new Batches(this.#open, this.#signal, () =>
      this.#running.delete(batches),
    )
    this.#running.add(batches)
    return batches as AsyncIterableIterator<Event[]>
  }

  async toArray(): Promise<Event[]> {
    for (let earlierError: unknown; ;) {
      const all: Event[] = []
      try {
        for await (const events of this.batches()) for (const event of events) all.push(event)
        return all
      } catch (error) {
        if (!this.#readsAgain || !readsAgainAfter(error, earlierError)) throw error
        earlierError = error
      }
    }
  }

  async close(): Promise<void> {
    await Promise.all([...this.#running].map((iterator) => iterator.return()))
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }
}

class Batches implements AsyncIterableIterator<LogEvent[]> {
  readonly #open: () => EventSource | Promise<EventSource>
  readonly #signal: AbortSignalLike | undefined
  readonly #onEnd: (() => void) | undefined
  #source: EventSource | undefined
  #isOver = false
  /** Ends the wait for the source. */
  #leave: ((nothing: undefined) => void) | undefined
  /** Overlapping calls of `next` are answered one after the other. */
  #lastCall: Promise<unknown> | undefined

  constructor(
    open: () => EventSource | Promise<EventSource>,
    signal: AbortSignalLike | undefined,
    onEnd?: () => void,
  ) {
    this.#signal = signal
    this.#open = open
    this.#onEnd = onEnd
  }

  [Symbol.asyncIterator](): this {
    return this
  }

  next(): Promise<IteratorResult<LogEvent[], undefined>> {
    const taken =
      this.#lastCall === undefined ? this.#take() : this.#lastCall.then(() => this.#take())
    const call = taken
      .catch(() => undefined)
      .then(() => {
        if (this.#lastCall === call) this.#lastCall = undefined
      })
    this.#lastCall = call
    return taken
  }

  return(): Promise<IteratorReturnResult<undefined>> {
    this.#isOver = true
    this.#source?.close()
    this.#leave?.(undefined)
    this.#onEnd?.()
    return Promise.resolve({ done: true, value: undefined })
  }

  /** Makes `EventIterator` drop the rest of its array after an abort. */
  get isStale(): boolean {
    return this.#signal?.aborted === true
  }

  async #take(): Promise<IteratorResult<LogEvent[], undefined>> {
    if (this.#isOver) return { done: true, value: undefined }
    try {
      if (this.isStale) throw abortedError(this.#signal!)
      const source = (this.#source ??= await this.#open())
      // Left while the source opened.
      if (this.#isOver) source.close()
      const events = await new Promise<LogEvent[] | undefined>((resolve, reject) => {
        this.#leave = resolve
        source.next().then(resolve, reject)
      })
      if (this.isStale && !this.#isOver) throw abortedError(this.#signal!)
      return events === undefined ? await this.return() : { done: false, value: events }
    } catch (error) {
      await this.return()
      throw error
    }
  }
}
