/**
 * Remembers which events queries have found in a topic. If an application asks again, for example for
 * the events of an order, the log only has to search what was appended since.
 */
import { textOfQuery } from '../arguments/event-match.js'
import { type CheckedQuery, isMatch } from '../arguments/event-query.js'
import type { ByteCache } from '../byte-cache.js'
import { JoinedBlocks } from '../format/joined-blocks.js'
import { isTooLong } from './topic-cache.js'
import type { LogEvent } from '../api/log-event.js'
import { Block } from '../format/block.js'
import { encodeEvents } from '../format/block-parts.js'
import type { LabelAges } from './label-ages.js'
import type { TopicState } from './topic-state.js'

/** About how much memory an answer takes besides its events. */
const bytesPerAnswer = 700

export interface Answer {
  readonly key: string
  /** The events that match, from the first one of the topic on. */
  readonly events: JoinedBlocks
  /** The answer has all events up to this id. */
  upTo: bigint
  /** The value of `changes` when the answer was found. */
  readonly changes: number
}

export class AnswerCache {
  readonly #cache: ByteCache
  readonly #ages: LabelAges
  /** Number of times that the content of stored events was replaced, or a topic deleted. */
  changes = 0

  constructor(cache: ByteCache, ages: LabelAges) {
    this.#ages = ages
    this.#cache = cache
  }

  get(topic: string, query: CheckedQuery): Answer | undefined {
    const answer = this.#cache.get(keyOf(topic, query)) as Answer | undefined
    return answer?.changes === this.changes ? answer : undefined
  }

  /** True if no event of the topic after an id can match. */
  isComplete({ lastId }: TopicState, query: CheckedQuery, upTo: bigint): boolean {
    return lastId <= upTo || !this.#ages.mayMatchAfter(query, upTo)
  }

  /** The events that match from an id on, if all of them are in memory. */
  events(state: TopicState, query: CheckedQuery, firstId: bigint): LogEvent[] | undefined {
    const answer = this.get(state.topic, query)
    if (answer === undefined || !this.isComplete(state, query, answer.upTo)) return undefined
    const { capacity } = answer.events
    const events = answer.events.decoded(firstId)
    if (answer.events.capacity !== capacity) this.keep(answer)
    return events
  }

  /** Adds the events of an append, which has proved that no other event after `after` matches. */
  extend(query: CheckedQuery, after: bigint, appended: readonly LogEvent[]): void {
    const { topic, id } = appended[0]!
    const answer = this.get(topic, query)
    if (answer === undefined || answer.upTo < after || answer.upTo >= id) return
    for (const event of appended) {
      if (isMatch(query, event.attributes))
        answer.events.add(new Block(topic, encodeEvents([event], {})))
    }
    answer.upTo = appended.at(-1)!.id
    this.keep(answer)
  }

  /** An answer that has nothing yet. */
  begin(topic: string, query: CheckedQuery): Answer {
    const { changes } = this
    return { key: keyOf(topic, query), events: new JoinedBlocks(topic), upTo: 0n, changes }
  }

  /** Keeps an answer, unless it has become too long. */
  keep(answer: Answer): void {
    const { key, events } = answer
    if (isTooLong(events)) this.drop(answer)
    else this.#cache.set(key, answer, events.capacity + bytesPerAnswer)
  }

  drop({ key }: Answer): void {
    this.#cache.delete(key)
  }
}

function keyOf(topic: string, query: CheckedQuery): string {
  return `answer:${topic}:${textOfQuery(query)}`
}
