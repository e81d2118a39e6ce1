/**
 * Finds a trim that has overtaken a read between two of its requests: between two pages, or while it reconnected. During a
 * request, the server watches for trims itself.
 *
 * The log knows how far each topic is trimmed, but not when that happened. A trim beyond the read's position has certainly
 * come after the read began in these cases:
 *
 * - The read has had an event of that topic.
 * - The trim has removed an event that was appended after the read began. Only a read with `follow` needs such events.
 * - A page has announced further events, and none is left.
 *
 * After any other trim, the read returns just what it would if that topic had been trimmed before the read began.
 */
import { type AbortSignalLike, onAbort } from '@goethe/core/internal/api'
import { type CheckedTopics, readsTopic } from '@goethe/core/internal/arguments'
import { type CheckedRead, followedTopicsMax, missedByRead } from '@goethe/core/internal/read'
import { higher } from '@goethe/core/internal/time'
import type { Operations } from './transport.js'

/** The client asks for up to so many topics one by one. For more, it lists all trimmed topics with their prefix. */
const namedTopicsMax = 2
const pageSize = 1000

/** Belongs to one iteration of a read. */
export class UnwatchedTrims {
  readonly #operations: Pick<Operations, 'trimmedTopics'>
  readonly #selector: CheckedTopics
  readonly #to: bigint | undefined
  readonly #signal: AbortSignalLike | undefined
  readonly #follows: boolean
  /** The topics of which the read has had an event. */
  readonly #readTopics = new Set<string>()
  /** The read needs only the events after this id. It is 0n as long as only the server knows the start. */
  #position: bigint
  /** The log's last id when a read with `follow` began. A server of release 0.14 does not tell it. */
  #firstEndId: bigint | undefined
  #hasBegun = false
  /** True if the read had begun before the present request. */
  #hadBegun = false
  #mustCheck = false
  #check: AbortController | undefined

  constructor(
    operations: Pick<Operations, 'trimmedTopics'>,
    { selector, from, bounds, follow }: CheckedRead,
  ) {
    this.#operations = operations
    this.#selector = selector
    this.#to = bounds.to
    this.#signal = bounds.signal
    this.#follows = follow
    this.#position = from.type === 'id' ? from.id - 1n : 0n
  }

  /** Call it before each request. */
  noteRequest(): void {
    this.#mustCheck = this.#hasBegun && !this.#follows
    this.#hadBegun = this.#hasBegun
  }

  /**
   * Takes the log's last id from the response to a read with `follow`. Only then does such a read check, because a server
   * of release 0.14 may send its first message days later, and a trim of that message's events is no loss.
   */
  noteEnd(lastId: bigint): void {
    this.#mustCheck = this.#hadBegun
    this.#firstEndId ??= lastId
    this.#hasBegun = true
  }

  /** Says that the read continues after this id. */
  notePosition(id: bigint): void {
    this.#position = id
    this.#hasBegun = true
  }

  /**
   * Call it with the events of each message, and before `notePosition`. At the first message of a later request, it
   * rejects with GOETHE_EVENT_NOT_FOUND if a trim has overtaken the read. `isCut` says that announced events are gone.
   */
  async check(events: readonly { readonly topic: string }[], isCut = false): Promise<void> {
    if (this.#mustCheck) {
      const check = (this.#check = new AbortController())
      const signal = this.#signal
      const stopListening = signal && onAbort(signal, () => check.abort(signal.reason))
      try {
        const topic = await (isCut
          ? this.#trimmedAfter(this.#position)
          : this.#lostTopic(new Set(events.map((event) => event.topic))))
        if (topic !== undefined) throw missedByRead(topic)
      } finally {
        stopListening?.()
      }
      this.#mustCheck = false
    }
    for (const { topic } of events)
      if (this.#readTopics.size < followedTopicsMax) this.#readTopics.add(topic)
  }

  /** Cancels a check in flight. */
  close(): void {
    this.#check?.abort()
  }

  async #lostTopic(received: ReadonlySet<string>): Promise<string | undefined> {
    const [position, endId] = [this.#position, this.#firstEndId]
    if (endId === undefined || position < endId) {
      // The reader compares the sequences of the topics that go on in this message.
      const topic = await this.#trimmedAfter(position, this.#readTopics.difference(received))
      if (topic !== undefined) return topic
    }
    return endId === undefined ? undefined : this.#trimmedAfter(higher(position, endId))
  }

  /** A topic that has lost an event after this id: one of the given topics, or else any topic of the read. */
  async #trimmedAfter(id: bigint, among?: ReadonlySet<string>): Promise<string | undefined> {
    if (this.#to !== undefined && id + 1n >= this.#to) return undefined
    const selector = this.#selector
    const names = among ? [...among] : selector.type === 'prefix' ? undefined : namesOf(selector)
    if (names !== undefined && names.length <= namedTopicsMax) {
      // A topic sorts before the longer names that start with its name.
      for (const name of names) if ((await this.#list(name, id, 1))[0] === name) return name
      return undefined
    }
    const prefix = selector.type === 'prefix' ? selector.prefix : commonPrefixOf(names!)
    for (let after: string | undefined; ;) {
      const page = await this.#list(prefix, id, pageSize, after)
      const topic = page.find((name) => among?.has(name) ?? readsTopic(selector, name))
      if (topic !== undefined || page.length < pageSize) return topic
      after = page.at(-1)
    }
  }

  #list(prefix: string, trimmedAfter: bigint, limit: number, after?: string): Promise<string[]> {
    const options = { prefix, trimmedAfter, limit, after }
    return this.#operations.trimmedTopics(options, this.#check!.signal)
  }
}

function namesOf(selector: Exclude<CheckedTopics, { type: 'prefix' }>): readonly string[] {
  return selector.type === 'list' ? selector.topics : [selector.topic]
}

function commonPrefixOf(names: readonly string[]): string {
  let prefix = ''
  for (const character of names[0]!) {
    if (!names.every((name) => name.startsWith(prefix + character))) break
    prefix += character
  }
  // A name may begin with a star, but a star alone is no prefix.
  return prefix === '*' ? '' : prefix
}
