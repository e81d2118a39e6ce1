import {
  type CheckedQuery,
  type CheckedTopics,
  type EventRange,
  type LogEvent,
  isCopyWithin,
  isMatch,
} from '@goethe/core/engine'

/** The events of one page in ascending order, as core's reader takes them. */
export class PageRange implements EventRange<PageRange> {
  readonly isShared = false
  readonly heldBytes: number
  readonly #events: LogEvent[]

  constructor(events: LogEvent[], heldBytes: number) {
    this.#events = events
    this.heldBytes = heldBytes
  }

  get count(): number {
    return this.#events.length
  }

  get lastId(): bigint {
    return this.#events.at(-1)?.id ?? 0n
  }

  events(): LogEvent[] {
    return this.#events
  }

  within(firstId: bigint, lastId: bigint): PageRange {
    return this.#with(this.#events.filter(({ id }) => id >= firstId && id <= lastId))
  }

  matching(query: CheckedQuery): PageRange {
    return this.#with(this.#events.filter(({ attributes }) => isMatch(query, attributes)))
  }

  withoutCopies(topics: CheckedTopics): PageRange {
    return this.#with(this.#events.filter((event) => !isCopyWithin(topics, event)))
  }

  first(count: number): PageRange {
    return this.#with(this.#events.slice(0, count))
  }

  last(count: number): PageRange {
    return this.#with(this.#events.slice(Math.max(this.count - count, 0)))
  }

  #with(events: LogEvent[]): PageRange {
    return new PageRange(events, this.heldBytes)
  }
}
