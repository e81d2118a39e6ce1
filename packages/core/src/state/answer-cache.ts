/**
 * Remembers which events queries have found in a topic. If an application asks again, for example for
 * the events of an order, the log only has to search what was appended since.
 */
import { textOfQuery } from '../arguments/event-match.js'
import { type CheckedQuery, isMatch } from '../arguments/event-query.js'
import type { ByteCache } from '../byte-cache.js'
import { AnswerEvents } from './answer-events.js'
import type { JoinedBlocks } from '../format/joined-blocks.js'
import { isTooLong } from './topic-cache.js'
import type { LogEvent } from '../api/log-event.js'
import type { LabelAges } from './label-ages.js'
import type { TopicState } from './topic-state.js'

/** About how much memory an answer takes besides its events. */
const bytesPerAnswer = 700

export interface Answer {
  readonly key: string
  /** The events that match, from the first one of the topic on. */
  readonly events: AnswerEvents
  /** The answer has all events up to this id. */
  upTo: bigint
  /** The value of `changes` when the answer was found. */
  readonly changes: number
}

export class AnswerCache {
  readonly #cache: ByteCache
  readonly #ages: LabelAges
  /** Number of times that the content of stored events was replaced, or a topic deleted. */
  #changes = 0

  constructor(cache: ByteCache, ages: LabelAges) {
    this.#ages = ages
    this.#cache = cache
  }

  get(topic: string, query: CheckedQuery): Answer | undefined {
    const answer = this.#cache.get(keyOf(topic, query)) as Answer | undefined
    return answer?.changes === this.#changes ? answer : undefined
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

  /** The id up to which a read has shown that no event after `after` matches; at least `after`. */
  freeUpTo(topic: string, query: CheckedQuery, after: bigint): bigint {
    const answer = this.get(topic, query)
    if (answer === undefined || answer.events.lastId > after) return after
    return answer.upTo > after ? answer.upTo : after
  }

  /** The events of an answer as blocks. */
  blocks(answer: Answer): JoinedBlocks {
    const { capacity } = answer.events
    const blocks = answer.events.encoded()
    if (answer.events.capacity !== capacity) this.keep(answer)
    return blocks
  }

  /** Adds the events of an append, which has proved that no other event after `after` matches. */
  extend(query: CheckedQuery, after: bigint, appended: readonly LogEvent[]): void {
    const { topic, id } = appended[0]!
    const answer = this.get(topic, query)
    if (answer === undefined || answer.upTo < after || answer.upTo >= id) return
    answer.events.add(appended.filter((event) => isMatch(query, event.attributes)))
    answer.upTo = appended.at(-1)!.id
    this.keep(answer)
  }

  /** An answer that has nothing yet. */
  begin(topic: string, query: CheckedQuery): Answer {
    const changes = this.#changes
    return { key: keyOf(topic, query), events: new AnswerEvents(topic), upTo: 0n, changes }
  }

  /** What is known, as an answer that nobody else changes. */
  copy(topic: string, query: CheckedQuery): Answer {
    const answer = this.begin(topic, query)
    const known = this.#cache.get(answer.key) as Answer | undefined
    if (known?.changes !== this.#changes) return answer
    answer.events.add(known.events.decoded(0n))
    answer.upTo = known.upTo
    return answer
  }

  /** Keeps an answer, unless it has become too long. */
  keep(answer: Answer): void {
    const { key, events } = answer
    if (isTooLong(events)) this.drop(answer)
    else this.#cache.set(key, answer, events.capacity + bytesPerAnswer)
  }

  /** True if events were erased since the answer began. */
  isStale({ changes }: Answer): boolean {
    return changes !== this.#changes
  }

  forgetAll(): void {
    this.#changes++
  }

  drop({ key }: Answer): void {
    this.#cache.delete(key)
  }
}

function keyOf(topic: string, query: CheckedQuery): string {
  return `answer:${topic}:${textOfQuery(query)}`
}
