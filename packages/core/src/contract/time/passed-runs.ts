/**
 * A cache of the spans of ids in which reads by time have found no event *in order*, that is, none whose id tells its
 * time. Such a span consists of *runs*: series of events out of order, which a read jumps over one by one. Live events
 * split the run of a long import many times. If they are of other topics or types, each search would otherwise visit
 * all those runs again.
 *
 * Such a span stays empty for good, because events only go, and new ones get higher ids.
 */
import { textOfQuery } from '../arguments/event-match.js'
import type { CheckedQuery } from '../arguments/event-query.js'
import { type CheckedTopics, topicsArgument } from '../arguments/position.js'
import { BoundedMap } from '../support/bounded-map.js'
import { passedSelectionsMax, passedSpansMax } from '../tuning.js'
import { type Span, higher, lower } from './places.js'

interface Selection {
  readonly topics: CheckedTopics
  readonly match: CheckedQuery | undefined
}

/** A longer query is not worth its memory. */
const keyLengthMax = 4096

export class PassedRuns {
  readonly #spans = new BoundedMap<string, readonly Span[]>(passedSelectionsMax)

  /** The ids that a read must look at, without those at its start that are known to be of no use. */
  rest(selection: Selection, ids: Span, reverse: boolean): Span {
    if (this.#spans.size === 0) return ids
    const id = reverse ? ids.high - 1n : ids.low
    const known = this.#spans.get(keyOf(selection))?.find(({ low, high }) => id >= low && id < high)
    if (known === undefined) return ids
    return reverse ? { low: ids.low, high: known.low } : { low: known.high, high: ids.high }
  }

  /** Notes that no event of the selection with these ids is in order. */
  add(selection: Selection, ids: Span): void {
    const key = keyOf(selection)
    if (key.length > keyLengthMax) return
    const others: Span[] = []
    for (const span of this.#spans.get(key) ?? []) {
      if (span.low > ids.high || span.high < ids.low) others.push(span)
      else ids = { low: lower(span.low, ids.low), high: higher(span.high, ids.high) }
    }
    this.#spans.setNewest(key, [ids, ...others.slice(0, passedSpansMax - 1)])
  }
}

function keyOf({ topics, match }: Selection): string {
  // With its dead letters, the same prefix selects other events.
  const hasLetters = topics.type === 'prefix' && topics.hasLetters
  return JSON.stringify([topicsArgument(topics), hasLetters]) + textOfQuery(match)
}
