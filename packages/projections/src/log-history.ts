/** Asks a log what has become of its events. */
import {
  ArgumentError,
  type BasicLogApi,
  type TopicDescription,
  type ReadTopics,
  type TopicsOptions,
  isGoetheError,
} from '@goethe/core'
import { type CheckedSelector, checkSelector, dateOf, isTopicList } from '@goethe/core/contract'
import type { Progress } from './versions.js'

/** What an embedded log and a client tell beside `BasicLogApi`. */
interface Status {
  readonly id?: string
  readonly logId?: string
  readonly lastId: bigint
}

const latest = { consistency: 'linearizable' } as const

export class LogHistory {
  readonly #log: BasicLogApi & { status?(): Status | Promise<Status> }
  readonly #topics: ReadTopics

  constructor(log: BasicLogApi, topics: ReadTopics) {
    this.#log = log
    this.#topics = topics
  }

  async logId(): Promise<string | undefined> {
    const status = await this.#log.status?.()
    return status?.id ?? status?.logId
  }

  /** An id after which the topics have no event, not even a trimmed one. */
  async endId(): Promise<bigint> {
    const status = await this.#latestStatus()
    if (status !== undefined) return status.lastId
    let endId = await this.#lastId()
    for (;;) {
      const topic = await this.trimmedAfter(endId)
      if (topic === undefined) return endId
      endId = (await this.#describe(topic))?.last.id ?? endId
    }
  }

  /** Whether the topics have all events since the first one that is left. */
  async isWhole(): Promise<boolean> {
    const [first] = await this.#log.read(this.#topics, { limit: 1 }).toArray()
    return first !== undefined && (await this.trimmedAfter(first.id)) === undefined
  }

  /** One of the topics from which an event after this id was trimmed. */
  trimmedAfter(id: bigint): Promise<string | undefined> {
    return this.#firstTopic({ trimmedAfter: id })
  }

  /** One of the topics that was deleted with an event after this id. */
  deletedAfter(id: bigint): Promise<string | undefined> {
    return this.#firstTopic({ deletedAfter: id })
  }

  async #firstTopic(filter: TopicsOptions): Promise<string | undefined> {
    for (const topics of isTopicList(this.#topics) ? this.#topics : [this.#topics]) {
      const topic = await this.#firstOf(checkSelector(topics), filter)
      if (topic !== undefined) return topic
    }
    return undefined
  }

  async #firstOf(selector: CheckedSelector, filter: TopicsOptions): Promise<string | undefined> {
    const prefix = selector.type === 'topic' ? selector.topic : selector.prefix
    try {
      // A topic sorts before the longer names that start with its name.
      const [topic] = await this.#log.topics({ ...filter, prefix, limit: 1 })
      return selector.type === 'prefix' || topic === prefix ? topic : undefined
    } catch (error) {
      // An earlier server does not know the option.
      if (error instanceof ArgumentError || isGoetheError(error, 'GOETHE_INVALID_ARGUMENT'))
        return undefined
      throw error
    }
  }

  /**
   * What the log knows of the last applied event: it has or had it, its topic was deleted, or the event
   * is foreign, because the log was restored without it or replaced.
   */
  async fateOf({ lastId, last }: Progress): Promise<'known' | 'deleted' | 'foreign'> {
    if (lastId === 0n) return 'known'
    if (last === undefined) {
      return (await this.#hasReached(lastId)) ? 'known' : 'foreign'
    }
    const { topic, sequence } = last
    if ((await this.#log.seek(topic, lastId))?.id === lastId) return 'known'
    const event = await this.#log.seek(topic, sequence, latest)
    const isInPlace = event?.sequence === sequence
    if (isInPlace && (event.id === lastId || event.redacted?.lost === true)) return 'known'
    const described = await this.#describe(topic)
    if (described !== undefined && !isCreatedAfter(described, lastId)) {
      const isTrimmed = described.last.sequence - described.count >= sequence
      return isTrimmed && described.last.id >= lastId ? 'known' : 'foreign'
    }
    const logId = await this.logId()
    const isOther = logId !== undefined && last.logId !== undefined && logId !== last.logId
    return !isOther && (await this.#hasReached(lastId)) ? 'deleted' : 'foreign'
  }

  async #hasReached(id: bigint): Promise<boolean> {
    return ((await this.#latestStatus())?.lastId ?? id) >= id
  }

  async #latestStatus(): Promise<Status | undefined> {
    // This read finds nothing, but a follower catches up for it.
    await this.#log.read(this.#topics, { ...latest, from: 'end', limit: 1 }).toArray()
    return this.#log.status?.()
  }

  /** The id of the last event that the topics have; 0n if they have none. */
  async #lastId(): Promise<bigint> {
    const [last] = await this.#log
      .read(this.#topics, { ...latest, reverse: true, limit: 1 })
      .toArray()
    return last?.id ?? 0n
  }

  async #describe(topic: string): Promise<TopicDescription | undefined> {
    try {
      return await this.#log.describe(topic, latest)
    } catch (error) {
      if (isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND')) return undefined
      throw error
    }
  }
}

function isCreatedAfter({ createdAt, first }: TopicDescription, id: bigint): boolean {
  return first?.sequence === 1 ? first.id > id : createdAt > dateOf(id)
}
