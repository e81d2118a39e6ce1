/**
 * Removes the events of deleted streams, and deletes expired ones. Readers do not wait for it: they
 * no longer see such a stream. Only the server whose log accepts writes does this.
 *
 * Beside the topic with its events, a stream has a *state topic*, whose last event is its present record, and a topic
 * with the records of its writers. A record's `deleted` is 'kept' while forks need the events, and 'removed' when
 * nobody does. The events up to its `start` belong to a deleted stream of the same name.
 */
import { type Clock, isGoetheError } from '@goethe/core'
import { literally } from '@goethe/core/internal/read'
import type { StreamLog } from './stream-log.js'
import { deleteLoaded } from './delete-stream.js'
import { type StreamRecord, recordOf } from './stream-record.js'
import { statePrefix, stateTopicOf, writersPrefix, writersTopicOf } from './stream-topics.js'
import { type Streams, startOf } from './streams.js'
import { dropWriterRecords } from './writer-records.js'

interface StreamCleanerOptions {
  readonly streams: Streams
  /** The log without forwarding, which refuses writes on followers. */
  readonly log: StreamLog
  readonly clock: Clock
  readonly logger: { warn(fields: object, message: string): void }
  /** True if the log accepts writes. */
  isWritable(): boolean
}

/** A few streams at a time, so that the work is spread over the day if there are many. */
const stepMs = 10_000
const streamsPerStep = 1000

/**
 * The state of a deleted stream stays for this long. It refuses appends that were on their way when
 * the stream was deleted.
 */
const stateKeptNs = 10n * 60n * 1_000_000_000n

export class StreamCleaner {
  readonly #options: StreamCleanerOptions
  #cancel: (() => void) | undefined
  #isStopped = false
  /** The state topic after which the next step begins. */
  #after: string | undefined

  constructor(options: StreamCleanerOptions) {
    this.#options = options
  }

  async findsStreams(): Promise<boolean> {
    return (await this.#options.log.topics({ prefix: statePrefix, limit: 1 })).length > 0
  }

  /** Idempotent. */
  start(): void {
    if (this.#cancel === undefined) this.#scheduleStep()
  }

  stop(): void {
    this.#isStopped = true
    this.#cancel?.()
  }

  /** Removes what is left of these streams, if this server can. Otherwise a later step does it. */
  clean(topics: readonly string[]): Promise<void> {
    return this.#visit(topics.flatMap((topic) => [stateTopicOf(topic), writersTopicOf(topic)]))
  }

  #scheduleStep(): void {
    if (this.#isStopped) return
    const step = (): void => void this.#step().finally(() => this.#scheduleStep())
    this.#cancel = this.#options.clock.setTimer(step, stepMs, 'background')
  }

  /** Cleans up the streams to which these state topics and topics of writers' records belong. */
  async #visit(topics: readonly string[]): Promise<void> {
    const { streams, log } = this.#options
    for (const topic of topics) {
      if (this.#isStopped || !this.#options.isWritable()) return
      try {
        if (topic.startsWith(writersPrefix)) await dropWriterRecords(streams, log, topic)
        else await this.#clean(topic.slice(statePrefix.length))
      } catch (error) {
        // The stream is in use again.
        if (isGoetheError(error, 'GOETHE_CONFLICT')) continue
        this.#options.logger.warn({ error, topic }, 'The rest of a stream could not be removed')
      }
    }
  }

  async #step(): Promise<void> {
    const { log, logger, isWritable } = this.#options
    if (!isWritable()) return
    try {
      const page = { prefix: statePrefix, after: this.#after, limit: streamsPerStep }
      const topics = await log.topics(page)
      this.#after = topics.length === streamsPerStep ? topics.at(-1) : undefined
      await this.#visit(topics)
    } catch (error) {
      logger.warn({ error }, 'Expired streams could not be looked up')
    }
  }

  async #clean(topic: string): Promise<void> {
    const { streams, log } = this.#options
    const change = await log.seek(literally(stateTopicOf(topic)), 'end')
    if (change === undefined || !mayNeedCleaning(recordOf(change))) return
    const stream = await streams.load(topic)
    if (stream.changed.id !== change.id) return
    const isRemoved = recordOf(change).deleted === 'removed'
    if (stream.isExpired && stream.record.deleted === undefined) {
      await this.clean(await deleteLoaded(streams, stream))
      return
    }
    const { last, record } = stream
    const start = startOf(record).id
    if (last.id > start) await this.#removeBefore(topic, start)
    else if (isRemoved && last.id > 0n) await log.deleteTopic(topic, { lastId: last.id })
    if (!isRemoved || streams.now() - change.id < stateKeptNs) return
    await log.deleteTopic(change.topic, { lastId: change.id })
  }

  /** Removes the events of a deleted stream from a topic that is in use again. */
  async #removeBefore(topic: string, start: bigint): Promise<void> {
    if (start === 0n) return
    const { log } = this.#options
    const { first } = await log.describe(topic)
    if (first !== undefined && first.id <= start) await log.trim(topic, { before: start + 1n })
  }
}

/** False for most streams: there is nothing to remove, and never will be. */
function mayNeedCleaning({ ttlSeconds, expiresAt, deleted, start }: StreamRecord): boolean {
  return [ttlSeconds, expiresAt, deleted, start].some((property) => property !== undefined)
}
