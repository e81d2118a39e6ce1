/**
 * How far a read has come in the order of time. Only a read of topics with events out of order needs that. It keeps the
 * range of sort keys that is left, each of which is made of an event's millisecond and its id.
 */
import type { LogEvent } from '@goethe/core/internal/api'
import {
  type Place,
  type Places,
  aheadNsMax,
  firstIdAt,
  higher,
  placeOf,
} from '@goethe/core/internal/time'
import type { PageRequest } from './pages.js'

export class TimeOrder {
  readonly #backwards: boolean
  readonly #mark: bigint
  #span: Places
  /** The sort keys of the last page, by the ids of their events. */
  #sortKeys = new Map<bigint, Place>()

  /** All pages have the events up to the id `mark`, so no event that arrives during the read is among them. */
  constructor(span: Places, mark: bigint, backwards: boolean) {
    this.#span = span
    this.#mark = mark
    this.#backwards = backwards
  }

  /** What the next page asks for. The rest of the read has no id up to `after`, so a trim up to there is harmless. */
  get request(): Pick<PageRequest, 'after' | 'period' | 'timeMark'> {
    const after = higher(firstIdAt(this.#span.low) - aheadNsMax, 0n)
    return { after, period: this.#span, timeMark: this.#mark }
  }

  pass(events: readonly LogEvent[]): void {
    if (events.length === 0) return
    this.#sortKeys = new Map(events.map((event) => [event.id, placeOf(event)]))
    this.#continueAt(placeOf(events.at(-1)!) + (this.#backwards ? -1n : 1n))
  }

  /** Goes back to an event of the last page. */
  rewind(id: bigint): void {
    this.#continueAt(this.#sortKeys.get(id)!)
  }

  #continueAt(sortKey: Place): void {
    const { low, high } = this.#span
    this.#span = this.#backwards ? { low, high: sortKey + 1n } : { low: sortKey, high }
  }
}
