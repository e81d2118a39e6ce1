/** Warns of valid options that do not have the effect for which a program sets them. */
import type { BasicLogApi } from '../api/api.js'
import type { Delivery, RunOptions } from '../api/consumer-api.js'
import type { LogEvent } from '../api/log-event.js'
import { checkCursorTopics, describeTopics, topicsOfCursor } from '../arguments/cursor-topics.js'
import { type CheckedTopics, isTopicList, readsTopic } from '../arguments/position.js'
import { isGoetheError } from '../errors.js'
import { isSilenced, warningText } from '../warnings/warn.js'
import type { WarningCode } from '../warnings/warning-codes.js'
import type { ConsumerSettings } from './consumer-options.js'
import { orderKeysOf } from './order-keys.js'
import { literally } from '../read/star-topics.js'

export type CheckedSettings = Pick<
  ConsumerSettings,
  'deadLetter' | 'onWarning' | 'limit' | 'limitEach' | 'maxInFlight' | 'start'
>

export type CheckedLog = Pick<BasicLogApi, 'describe' | 'read'>

/** Some events may rightly lack a tag. If a worker gets this many before any has it, it searches its topics for the tag. */
const untaggedEventsMax = 100

/** That search gives up here. A wrong name shows while the topics are still short. */
const searchedEventsMax = 5000
const searchedBytesMax = 8 * 1024 * 1024

/** For each log, the topics from which its workers fill each dead-letter topic. */
const letterSources = new WeakMap<object, Map<string, CheckedTopics>>()
const letterTopicsMax = 100

/** A tag of `orderBy` or `limitEach` that no event has had yet. */
interface UnseenTag {
  readonly name: string
  /** What the options do without it. */
  readonly harms: string[]
  untaggedCount: number
  lastId: bigint
}

export class WorkerChecks {
  /** The searches for tags, once one has begun. It never rejects. */
  search: Promise<unknown> | undefined
  readonly #topics: string
  readonly #consumer: string
  readonly #settings: CheckedSettings
  #log: CheckedLog | undefined
  readonly #unseenTags = new Map<string, UnseenTag>()
  /** Set until the first event comes. By then, a program has usually made all its workers. */
  #letterSources: Map<string, CheckedTopics> | undefined

  constructor(topics: string, consumer: string, settings: CheckedSettings, orderBy?: string) {
    this.#topics = topics
    this.#consumer = consumer
    this.#settings = settings
    this.#expectTag(orderBy, "'orderBy' keeps no order")
    this.#expectTag(settings.limitEach?.by, "'limitEach' puts them all under one limit")
  }

  noteLog(log: CheckedLog): void {
    const { deadLetter } = this.#settings
    this.#log = log
    const sources = (this.#letterSources = letterSources.getOrInsert(log, new Map()))
    if (deadLetter !== undefined && sources.size < letterTopicsMax)
      sources.set(deadLetter, checkCursorTopics(this.#topics).selector)
  }

  checkStart(): void {
    if (this.#log === undefined) return
    const { start } = this.#settings
    if (typeof start === 'number' && start > 1 && !isSilenced('GOETHE_FUTURE_POSITION'))
      void this.#checkSequence(this.#log, start)
  }

  checkRun(options: RunOptions | undefined): void {
    this.checkStart()
    const { limit, limitEach, maxInFlight } = this.#settings
    const allowed = limit?.concurrency ?? limitEach?.concurrency ?? 1
    if (options?.concurrency !== undefined || Math.min(allowed, maxInFlight) === 1) return
    this.#warn(
      'GOETHE_ONE_AT_A_TIME',
      `has a limit of ${allowed} jobs at once, but this worker runs only one. ` +
        `Pass { concurrency: ${allowed} } to run(), or { concurrency: 1 } if you mean that`,
    )
  }

  checkDelivery({ event }: Delivery): void {
    if (this.#letterSources !== undefined) this.#checkList(this.#letterSources)
    if (this.#unseenTags.size > 0)
      for (const tag of this.#unseenTags.values()) this.#checkTag(tag, event)
  }

  checkFailure({ event }: Delivery, usesBatches: boolean): void {
    if (!event.redacted) return
    // In a loop over a batch, `return` would acknowledge the remaining events without handling them.
    const remedy = usesBatches
      ? "use 'events.filter((event) => !event.redacted)'"
      : "add 'if (event.redacted) return'"
    this.#warn(
      'GOETHE_FAILS_ON_REDACTED',
      `has failed on a redacted event, which has no data. To skip those, ${remedy}`,
    )
  }

  /** A consumer cannot wait for a sequence, so it gets all new events if its topic has not come that far. It never rejects. */
  async #checkSequence(log: CheckedLog, start: number): Promise<void> {
    try {
      // A read waits out an outage. Unlike `describe`, it does not delay the close of a client meanwhile.
      const latest = await log.read(literally(this.#topics), { reverse: true, limit: 1 }).toArray()
      if (start <= (latest[0]?.sequence ?? 0) + 1) return
      const { last } = await log.describe(this.#topics, { consistency: 'linearizable' })
      if (start <= last.sequence + 1) return
    } catch (error) {
      if (!isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND')) return
    }
    this.#warn(
      'GOETHE_FUTURE_POSITION',
      `cannot begin at sequence ${start}, which is beyond the next one, so it gets all new events. ` +
        "To begin at that sequence, skip the earlier events in your program. If you mean the end, pass 'end'",
    )
  }

  /** A consumer of a list of topics skips the dead letters whose originals are in that list, so this warns of that. */
  #checkList(sources: Map<string, CheckedTopics>): void {
    this.#letterSources = undefined
    const topics = topicsOfCursor(this.#topics)
    if (!isTopicList(topics)) return
    for (const letters of topics) {
      const source = sources.get(letters)
      const fillsIt = (topic: string): boolean =>
        letters === `${topic}/dead-letters` ||
        (source !== undefined && topic !== letters && readsTopic(source, topic))
      if (!topics.some(fillsIt)) continue
      this.#warn(
        'GOETHE_SKIPS_DEAD_LETTERS',
        `skips the dead letters of its own topics. To get them, give '${letters}' a consumer of its own`,
      )
    }
  }

  #expectTag(name: string | undefined, harm: string): void {
    if (name === undefined) return
    const harms = [...(this.#unseenTags.get(name)?.harms ?? []), harm]
    this.#unseenTags.set(name, { name, harms, untaggedCount: 0, lastId: 0n })
  }

  #checkTag(tag: UnseenTag, event: LogEvent): void {
    if (orderKeysOf(event, tag.name).length > 0) return void this.#unseenTags.delete(tag.name)
    // Retries and recurring events repeat one event, and a redacted one has lost its tags.
    if (event.id <= tag.lastId || event.metadata?.occurrence || event.redacted) return
    tag.lastId = event.id
    if (++tag.untaggedCount < untaggedEventsMax) return
    this.#unseenTags.delete(tag.name)
    if (this.#log && !isSilenced('GOETHE_MISSING_TAG'))
      this.search = Promise.allSettled([this.search, this.#searchTag(this.#log, tag)])
  }

  /** Warns only if no event has ever had the tag. */
  async #searchTag(log: CheckedLog, { name: tag, harms }: UnseenTag): Promise<void> {
    const events = log.read(topicsOfCursor(this.#topics), {
      limit: searchedEventsMax,
      skipTrimmed: true,
    })
    const untrimmed = new Set<string>()
    let [count, bytes] = [0, 0]
    for await (const event of events) {
      // A trim or a redaction may have removed the tag, so either ends the search without a warning.
      if (event.sequence === 1) untrimmed.add(event.topic)
      if (!untrimmed.has(event.topic) || event.redacted || orderKeysOf(event, tag).length > 0)
        return
      bytes += event.payload.length
      if (++count === searchedEventsMax || bytes > searchedBytesMax) return
    }
    if (count < untaggedEventsMax) return
    this.#warn(
      'GOETHE_MISSING_TAG',
      `finds no event with a tag such as '${tag}:7'. So ${harms.join(', and ')}. ` +
        'Correct the name, or add that tag to the events',
    )
  }

  #warn(code: WarningCode, problem: string): void {
    const message = `Consumer '${this.#consumer}' of ${describeTopics(this.#topics)} ${problem}`
    this.#settings.onWarning(warningText(code, message))
  }
}
