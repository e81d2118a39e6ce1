/**
 * Stops a read that a trim has overtaken. Its first position selects the nearest event, so only later trims count.
 *
 * - The engine notes which ids such trims remove (`trimmed-spans.ts`). The read returns the events before the first of
 *   them, and rejects only if it must go on. So a trim beyond its `to`, its `limit` or its end does not count.
 * - The reader compares the sequences of each topic, which have no gaps. That also covers a server or a schema of
 *   release 0.14.
 * - A client asks for the trims that have come between two of its requests (`unwatched-trims.ts` in its package).
 *
 * Without `follow`, `toArray` counts only the topics of which it has events, and then reads again. Other topics look
 * as if the trim had come first. Otherwise it would never end beside a queue that is trimmed steadily.
 *
 * The engine does not note the trim with which the deletion of a topic begins, so only the sequences can show it.
 */
import type { LogEvent } from '../api/log-event.js'
import { GoetheError, isGoetheError } from '../errors.js'
import { followedTopicsMax } from '../tuning.js'

export class SequenceGaps {
  /** The last sequence of each topic. Before its first event, the read selects the nearest one. */
  readonly #sequences = new Map<string, number>()

  /** Gets the events of one iteration in their order. Throws GOETHE_EVENT_NOT_FOUND if they leave some out. */
  check<Event extends LogEvent>(events: Event[]): Event[] {
    for (let at = 0; at < events.length;) {
      const { topic } = events[at]!
      let last = this.#sequences.get(topic) ?? Infinity
      for (; at < events.length && events[at]!.topic === topic; at++) {
        const { sequence } = events[at]!
        // A lower sequence belongs to a new topic with the same name.
        if (sequence > last + 1)
          throw missedByRead(topic, { firstSequence: last + 1, lastSequence: sequence - 1 })
        last = sequence
      }
      if (this.#sequences.set(topic, last).size > followedTopicsMax) this.#forgetHalf()
    }
    return events
  }

  /** Call it for checked events that the program has not got, and that the iteration reads again. */
  rewind(unread: readonly LogEvent[]): void {
    for (const { topic, sequence } of unread.toReversed()) this.#sequences.set(topic, sequence - 1)
  }

  #forgetHalf(): void {
    for (const topic of this.#sequences.keys()) {
      if (this.#sequences.size <= followedTopicsMax / 2) return
      this.#sequences.delete(topic)
    }
  }
}

export function missedByRead(
  topic: string,
  gap?: { firstSequence: number; lastSequence: number },
): GoetheError {
  return new GoetheError(
    'GOETHE_EVENT_NOT_FOUND',
    `This read has missed events of topic '${topic}', because they were removed before it got them. To keep such events, use a ` +
      "cursor with 'hold: true'. To skip them, pass 'skipTrimmed: true'",
    { details: { topic, isOvertaken: true, ...gap } },
  )
}

/** True for `missedByRead`, also from a server. Without `follow`, `toArray` then reads again. */
export function isMissedByRead(error: unknown): boolean {
  return isGoetheError(error) && error.details.isOvertaken === true
}

/**
 * Whether `toArray` reads again after an error. `earlier` is the error of its previous attempt. No trim leaves the same gap
 * twice, but rows that were deleted with SQL do.
 */
export function readsAgainAfter(error: unknown, earlier: unknown): boolean {
  if (!isMissedByRead(error)) return false
  const { topic, firstSequence } = (error as GoetheError).details
  const before = (earlier as GoetheError | undefined)?.details
  return (
    firstSequence === undefined || firstSequence !== before?.firstSequence || topic !== before.topic
  )
}
