/** Stops a follower that a trim has overtaken. The sequences of a topic have no gaps, so its next event shows that at no cost. */
import type { LogEvent } from '../api/log-event.js'
import { GoetheError } from '../errors.js'
import { followedTopicsMax } from '../tuning.js'

export class FollowerGaps {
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
        if (sequence > last + 1) throw overtakenFollower(topic, last + 1, sequence - 1)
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

function overtakenFollower(
  topic: string,
  firstSequence: number,
  lastSequence: number,
): GoetheError {
  return new GoetheError(
    'GOETHE_EVENT_NOT_FOUND',
    `This live read has missed the events of sequence ${firstSequence} to ${lastSequence} in topic '${topic}', because ` +
      "they were removed before it got them. To keep such events, use a cursor with 'hold: true'. To skip them, pass 'skipTrimmed: true'",
    { details: { topic, firstSequence, lastSequence } },
  )
}
