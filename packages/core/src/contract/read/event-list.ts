import type { LogEvent } from '../api/log-event.js'
import { type CheckedQuery, isMatch } from '../arguments/event-query.js'
import type { CheckedTopics } from '../arguments/position.js'
import { isCopyWithin } from '../format/dead-letter-origin.js'
import type { EventRange } from './range-source.js'

/** A range of events that are decoded already, such as a page of rows. */
export class EventList implements EventRange<EventList> {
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

  within(firstId: bigint, lastId: bigint): EventList {
    return this.#with(this.#events.filter(({ id }) => id >= firstId && id <= lastId))
  }

  matching(query: CheckedQuery): EventList {
    return this.#with(this.#events.filter(({ attributes }) => isMatch(query, attributes)))
  }

  withoutCopies(topics: CheckedTopics): EventList {
    return this.#with(this.#events.filter((event) => !isCopyWithin(topics, event)))
  }

  first(count: number): EventList {
    return this.#with(this.#events.slice(0, count))
  }

  last(count: number): EventList {
    return this.#with(this.#events.slice(Math.max(this.count - count, 0)))
  }

  #with(events: LogEvent[]): EventList {
    return new EventList(events, this.heldBytes)
  }
}
