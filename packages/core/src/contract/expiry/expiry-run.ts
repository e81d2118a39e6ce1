/**
 * One run of `expireTopics`. It finds its topics by reading the old events, which is cheap if there are few. That
 * read is slow in a backlog that a hold keeps, and among large events. So after each page with few new topics, the
 * run also visits some topics by name. Either search finds all of them, and the run ends with the faster one.
 */
import { isLetterTopic, sourceOf } from '../arguments/letter-names.js'
import type { AbortSignalLike } from '../api/abort-signal.js'
import type { ExpireResult, ExpiryLog } from '../api/expiry-api.js'
import { GoetheError, abortedError, isGoetheError } from '../errors.js'
import { isOwnTopic } from '../format/own-records.js'
import { firstHeldLetter } from './held-letters.js'
import { topicPages, topicsOfOldEvents } from './topic-searches.js'

/** So many trims share their writes, and still end long before the deadline of a client. */
const topicsInFlightMax = 50

interface ExpirySettings {
  readonly prefix: string
  /** An id, because events expire by the time of their receipt. */
  readonly before: bigint
  /** Bounded holds keep only the dead letters after this id. */
  readonly holdBound: bigint
  readonly deleteEmpty: boolean
  readonly signal: AbortSignalLike | undefined
}

export class ExpiryRun {
  readonly #log: ExpiryLog
  readonly #settings: ExpirySettings
  readonly #result: ExpireResult = { events: 0, topics: 0, held: 0 }
  readonly #visited = new Set<string>()
  /** The log would refuse to delete these topics, and a dry run must know that too. */
  readonly #withHeldLetters = new Set<string>()
  #firstFailure: { readonly topic: string; readonly error: GoetheError } | undefined
  #failureCount = 0

  constructor(log: ExpiryLog, settings: ExpirySettings) {
    this.#log = log
    this.#settings = settings
  }

  async run(): Promise<ExpireResult> {
    const { prefix, deleteEmpty } = this.#settings
    const byName = topicPages(this.#log, { prefix, deadLetters: true }, topicsInFlightMax)
    const isComplete = await this.#visitOldEvents(byName)
    if (!isComplete) for await (const topics of byName) await this.#visit(topics)
    if (deleteEmpty) {
      // A topic that a trim has emptied has no event by which a read could find it.
      const filter = { prefix, trimmedAfter: 0n, deadLetters: true }
      const trimmed = topicPages(this.#log, filter, topicsInFlightMax)
      for await (const topics of trimmed) await this.#visit(topics)
    }
    if (this.#firstFailure === undefined) return this.#result
    const { topic, error } = this.#firstFailure
    const others = this.#failureCount === 1 ? '' : ` and ${this.#failureCount - 1} more`
    const hasRemoved = this.#result.events + this.#result.topics > 0
    const outcome = hasRemoved
      ? 'has expired all topics except'
      : 'has removed nothing, and could not expire'
    throw new GoetheError(error.code, `The run ${outcome} '${topic}'${others}: ${error.message}`, {
      cause: error,
      details: { ...error.details, topic },
    })
  }

  /** Resolves with false if damage has ended the read. */
  async #visitOldEvents(byName: AsyncIterator<string[], undefined>): Promise<boolean> {
    const { prefix, before, signal } = this.#settings
    const pages = topicsOfOldEvents(this.#log, prefix, before, signal)
    for (;;) {
      const page = await pages.next().catch(unlessCode('GOETHE_CORRUPT'))
      if (page?.value === undefined) return false
      const newCount = await this.#visit(page.value.topics)
      if (page.value.isLast) return true
      if (newCount >= topicsInFlightMax) continue
      const named = await byName.next()
      if (named.done) return true
      await this.#visit(named.value)
    }
  }

  /** Expires the topics that this run has not met yet, and resolves with their number. */
  async #visit(found: readonly string[]): Promise<number> {
    const topics = found.filter((topic) => !this.#visited.has(topic) && !isOwnTopic(topic))
    for (const topic of topics) this.#visited.add(topic)
    // Dead letters come first. Otherwise chance would decide whether they go uncounted with their originals.
    await this.#expireAll(topics.filter(isLetterTopic))
    await this.#expireAll(topics.filter((topic) => !isLetterTopic(topic)))
    return topics.length
  }

  async #expireAll(topics: readonly string[]): Promise<void> {
    const { signal } = this.#settings
    for (let at = 0; at < topics.length; at += topicsInFlightMax) {
      if (signal?.aborted) throw abortedError(signal)
      const outcomes = await Promise.allSettled(
        topics
          .slice(at, at + topicsInFlightMax)
          .map((topic) => this.#expire(topic).catch((error) => this.#noteFailure(topic, error))),
      )
      for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason
    }
  }

  async #expire(topic: string): Promise<void> {
    const { deleteEmpty, before, holdBound } = this.#settings
    const { first, last } = await this.#log.describe(topic)
    const isDeletable = deleteEmpty && last.id < before
    // The trim comes first, because only a trim tells consumers of the unfinished events and dead letters that they lose.
    if (isDeletable || (first !== undefined && first.id < before)) {
      const heldId = isLetterTopic(topic)
        ? await firstHeldLetter(this.#log, topic, before, holdBound)
        : undefined
      if (heldId !== undefined) this.#withHeldLetters.add(sourceOf(topic))
      // `isExpiry` says that the id stands for an age, so the topic's dead letters go as in a trim by time.
      const options = { before: heldId ?? before, isExpiry: true }
      const trimmed = await this.#log.trim(topic, options)
      this.#result.events += trimmed.count
      if ((heldId ?? trimmed.heldBy) !== undefined) {
        this.#result.held++
        return
      }
    }
    if (!isDeletable || this.#withHeldLetters.has(topic)) return
    if (await this.#delete(topic, last.id)) this.#result.topics++
  }

  /** Resolves with false if the topic has a new event, a hold or a scheduled event. */
  async #delete(topic: string, lastId: bigint): Promise<boolean> {
    const deleted = this.#log.deleteTopic(topic, { lastId, ifUnused: true }).then(() => true)
    return (await deleted.catch(unlessCode('GOETHE_CONFLICT'))) ?? false
  }

  /** Throws the errors that the other topics would meet too, such as that of a server that is down. */
  #noteFailure(topic: string, error: unknown): void {
    // Another run has deleted the topic.
    if (isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND')) return
    const isOfTopic =
      isGoetheError(error) && (error.code === 'GOETHE_CORRUPT' || error.code === 'GOETHE_FORBIDDEN')
    if (!isOfTopic) throw error
    this.#firstFailure ??= { topic, error }
    this.#failureCount++
  }
}

function unlessCode(...codes: GoetheError['code'][]): (error: unknown) => undefined {
  return (error) => {
    if (!isGoetheError(error) || !codes.includes(error.code)) throw error
    return undefined
  }
}
