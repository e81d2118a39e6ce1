/**
 * Finds a trim that has overtaken a read between two of its requests: between two pages, or while it reconnected. During a
 * request, the server watches for trims itself.
 *
 * The log knows how far each topic is trimmed, but not when that happened. A trim beyond the read's position has certainly
 * come after the read began in two cases:
 *
 * - The read has had an event of that topic.
 * - The trim has removed an event that was appended after the read began. Only a read with `follow` needs such events.
 *
 * After any other trim, the read returns just what it would if the trim had come before it.
 */
import type { AbortSignalLike, BasicLogApi } from '@goethe/core'
import { unlessAborted } from '@goethe/core/internal/api'
import { type CheckedTopics, readsTopic } from '@goethe/core/internal/arguments'
import { type CheckedRead, followedTopicsMax, missedByRead } from '@goethe/core/internal/read'
import { trimmedTopics } from '@goethe/core/internal/removal'
import { higher } from '@goethe/core/internal/time'

type TopicLister = Pick<BasicLogApi, 'topics'>

/** Belongs to one iteration of a read. */
export class UnwatchedTrims {
  readonly #log: TopicLister
  readonly #selector: CheckedTopics
  readonly #to: bigint | undefined
  readonly #signal: AbortSignalLike | undefined
  /** The topics of which the read has had an event. */
  readonly #readTopics = new Set<string>()
  /** The read needs only the events after this id. Undefined as long as only the server knows its start. */
  #position: bigint | undefined
  /** The log's last id when a read with `follow` began. A server of release 0.14 does not tell it. */
  #firstEndId: bigint | undefined
  #hasBegun = false
  /** What the present request must still check: its next message, its first events, or nothing. */
  #unchecked: 'message' | 'events' | undefined

  constructor(log: TopicLister, { selector, from, bounds }: CheckedRead) {
    this.#log = log
    this.#selector = selector
    this.#to = bounds.to
    this.#signal = bounds.signal
    if (from.type === 'start') this.#position = 0n
    else if (from.type === 'id') this.#position = from.id - 1n
  }

  /** Call it before each request. */
  noteRequest(): void {
    if (this.#hasBegun) this.#unchecked = 'message'
  }

  /** Takes the log's last id from the response to a read with `follow`. */
  noteEnd(lastId: bigint): void {
    this.#firstEndId ??= lastId
    this.#hasBegun = true
  }

  /** Says that the read continues after this id. */
  notePosition(id: bigint): void {
    this.#position = id
    this.#hasBegun = true
  }

  /**
   * Call it for each message, with the topics of its events, and before `notePosition`. It rejects with
   * GOETHE_EVENT_NOT_FOUND if a trim has overtaken the read. A failed check can be repeated.
   */
  async check(events: readonly { readonly topic: string }[], isLast: boolean): Promise<void> {
    // The server's watch has certainly begun only when it sends events, or ends the read.
    const isWatched = events.length > 0 || isLast
    if (this.#unchecked === 'message' || (this.#unchecked === 'events' && isWatched)) {
      const asked = this.#lostTopic(new Set(events.map(({ topic }) => topic)))
      const topic = await (this.#signal ? unlessAborted(asked, this.#signal) : asked)
      if (topic !== undefined) throw missedByRead(topic)
      this.#unchecked = isWatched ? undefined : 'events'
    }
    for (const { topic } of events)
      if (this.#readTopics.size < followedTopicsMax) this.#readTopics.add(topic)
  }

  async #lostTopic(received: ReadonlySet<string>): Promise<string | undefined> {
    const position = this.#position
    if (position === undefined) return undefined
    // The reader compares the sequences of these, which also tells a trim before the fetch from one after it.
    const continued = this.#readTopics.intersection(received)
    if (this.#selector.type === 'topic' && continued.size > 0) return undefined
    const endId = this.#firstEndId
    const suspects = this.#readTopics.difference(continued)
    if (suspects.size > 0 && (endId === undefined || position < endId)) {
      const topic = await this.#trimmedAfter(position, (one) => suspects.has(one))
      if (topic !== undefined) return topic
    }
    if (endId === undefined) return undefined
    return this.#trimmedAfter(higher(position, endId), (one) => !continued.has(one))
  }

  async #trimmedAfter(id: bigint, counts: (topic: string) => boolean): Promise<string | undefined> {
    if (this.#to !== undefined && id + 1n >= this.#to) return undefined
    for await (const topic of trimmedTopics(this.#log, commonPrefixOf(this.#selector), id))
      if (readsTopic(this.#selector, topic) && counts(topic)) return topic
    return undefined
  }
}

/** One request for this prefix takes the place of one for each topic of a list. */
function commonPrefixOf(selector: CheckedTopics): string {
  if (selector.type === 'prefix') return selector.prefix
  if (selector.type === 'topic') return selector.topic
  let prefix = ''
  for (const character of selector.topics[0] ?? '') {
    if (!selector.topics.every((topic) => topic.startsWith(prefix + character))) break
    prefix += character
  }
  return prefix
}
