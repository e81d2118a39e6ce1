/**
 * Authorization: each method of the log checks the caller's grants before it runs, and lists and descriptions leave out
 * what the caller may not see. A grant gives permissions (`Right`) on a topic or a prefix.
 */
import {
  type AppendAllOptions,
  type AppendConditions,
  type AppendEntry,
  type AppendOptions,
  type ByteSink,
  type ConsistencyOptions,
  type ConsumerDescription,
  type ConsumerOptions,
  type CursorDescription,
  type DeadLetterAction,
  type DeleteTopicOptions,
  type DescribeConsumerOptions,
  type EventOf,
  type EventShape,
  type ExportOptions,
  type HistogramBucket,
  type HistogramOptions,
  type HistoryOptions,
  type HistoryResult,
  type ImportOptions,
  type LogEvent,
  type LogStatus,
  type NewEvent,
  type OwnCursorsOptions,
  type OwnErasureOptions,
  type OwnReplayOptions,
  type Payload,
  type PositionInput,
  type ProjectionDescription,
  type ProjectionReport,
  type ReadOptions,
  type ReadTopics,
  type Receipt,
  type RedactOptions,
  type RedactResult,
  type Removal,
  type RemovalPreview,
  type ReplayResult,
  type ReportOptions,
  type Retention,
  type RetryNowOptions,
  type RetryNowResult,
  type RunOutcome,
  type ScheduleOptions,
  type ScheduledOptions,
  type SeekOptions,
  type TopicDescription,
  type TopicSelector,
  type TopicsOptions,
  type TransferResult,
  type TrimOptions,
  type TrimResult,
  type VerifyOptions,
  type VerifyStep,
  type WaitingEvent,
  GoetheError,
  isGoetheError,
} from '@goethe/core'
import {
  checkAppendAll,
  checkScheduleChanges,
  optionsToSchedule,
} from '@goethe/core/internal/append'
import {
  type CheckedTopics,
  checkCursorTopics,
  checkReadTopics,
  checkSelector,
  nameBytes,
  ownLetters,
} from '@goethe/core/internal/arguments'
import { hiddenHolder } from '@goethe/core/internal/cursor'
import { selectedTopicPage } from '@goethe/core/internal/read'
import { isOfRemainingRuns, isHeldTopic, reportRemainingRuns } from '@goethe/core/internal/removal'
import { checkRunScheduled } from '@goethe/core/internal/schedule'
import type { Grant, Identity, Right } from '../identity.js'
import type {
  BlockReader,
  ServedConsumer,
  ServedCursor,
  ServedCursorOptions,
  ServedLog,
} from '../store/served-log.js'
import {
  allows,
  allowsAll,
  allowsSomewhere,
  forbiddenLetters,
  patternsOf,
  patternsWithLetters,
  selectorsOf,
} from '../grants.js'
import { checkErasedLetters } from './erased-letters.js'
import { cursorsWithin, topicsWithin } from './visible-lists.js'
import {
  seesWork,
  visibleConsumer,
  visibleCursor,
  visibleProjections,
  visibleWaiting,
} from './visible-work.js'

const allRights: readonly Right[] = ['read', 'append', 'consume', 'admin']

/** Any of these rights in a topic lets the caller see that it exists. */
const seesTopics: readonly Right[] = ['read', 'consume', 'admin']

/** Administrators see cursors because these can keep events from being trimmed. */
const seesCursors: readonly Right[] = ['consume', 'admin']

/**
 * Restricts a log to the rights of an identity. It refuses other calls with GOETHE_FORBIDDEN before
 * it asks the log, so the refusal does not reveal whether the topic exists. An identity with all
 * rights gets the log itself.
 */
export function authorized(log: ServedLog, { grants }: Identity): ServedLog {
  const isEverything = grants.some(
    ({ topics, rights }) => topics === '*' && allRights.every((right) => rights.includes(right)),
  )
  return isEverything ? log : new AuthorizedLog(log, grants)
}

class AuthorizedLog implements ServedLog {
  readonly id: string
  readonly #log: ServedLog
  readonly #grants: readonly Grant[]

  constructor(log: ServedLog, grants: readonly Grant[]) {
    this.id = log.id
    this.#log = log
    this.#grants = grants
  }

  append(
    topic: string,
    events: Payload | NewEvent | readonly (Payload | NewEvent)[],
    options?: AppendOptions,
  ): Promise<Receipt> {
    const refusal = this.#appendRefusal(topic, options)
    if (refusal !== undefined) return Promise.reject(refusal)
    return this.#log.append(topic, events, options)
  }

  appendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): Promise<Receipt[]> {
    checkAppendAll(entries, options)
    for (const entry of entries) {
      const refusal = this.#appendRefusal(entry.topic, entry)
      if (refusal !== undefined) return Promise.reject(refusal)
    }
    return this.#log.appendAll(entries, options)
  }

  async schedule(
    topic: string,
    event: Payload | NewEvent,
    options: ScheduleOptions,
  ): Promise<void> {
    await this.append(topic, [], optionsToSchedule(event, options))
  }

  async unschedule(topic: string, key: string): Promise<void> {
    await this.append(topic, [], { unschedule: [{ key }] })
  }

  async scheduled(topics: TopicSelector, options?: ScheduledOptions): Promise<WaitingEvent[]> {
    this.#checkSelector('read', checkSelector(topics))
    const events = await this.#log.scheduled(topics, options)
    return events.map((event) => visibleWaiting(this.#grants, event))
  }

  /** The outcome tells whether `unless` finds an event. The refusal must not name the topics that the list hides. */
  async runScheduled(topic: string, position: string): Promise<RunOutcome> {
    this.#check('append', topic)
    const key = checkRunScheduled(topic, position)
    const [event] = await this.#log.scheduled(topic, { key, consistency: 'linearizable' })
    // A scheduled event keeps the topics of its `unless` as long as it keeps its position, so the check stays valid. If
    // no event is at this position now, one could get there after the check, so the call must not reach the log.
    if (event?.position !== position) return 'gone'
    if (this.#appendRefusal(topic, { unless: event.unless })) {
      throw new GoetheError(
        'GOETHE_FORBIDDEN',
        "Missing permission 'read' on the topics that the scheduled event names in 'unless'; ask the operator for it",
      )
    }
    return this.#log.runScheduled(topic, position)
  }

  read<Shape extends EventShape = never>(
    topics: ReadTopics,
    options?: ReadOptions,
  ): BlockReader<EventOf<Shape>> {
    const selector = checkReadTopics(topics)
    this.#checkSelector('read', selector)
    if (typeof topics === 'string') this.#checkPosition(topics, options?.from)
    // A caller who may read `jobs/*` need not have the right to `jobs/dead-letters`, which belongs to `jobs`. With
    // `ownLetters`, the read has only the letters of the topics that its prefix selects.
    const isLimited =
      options?.deadLetters === true &&
      selector.type === 'prefix' &&
      forbiddenLetters(this.#grants, 'read', selector.prefix) !== undefined
    return this.#log.read<Shape>(
      topics,
      isLimited ? { ...options, deadLetters: ownLetters } : options,
    )
  }

  async seek(
    topics: ReadTopics,
    position: PositionInput,
    options?: SeekOptions,
  ): Promise<LogEvent | undefined> {
    this.#checkSelector('read', checkReadTopics(topics))
    if (typeof topics === 'string') this.#checkPosition(topics, position)
    return this.#log.seek(topics, position, options)
  }

  cursor(topics: ReadTopics, consumer: string, options?: ServedCursorOptions): ServedCursor {
    this.#checkSelector('consume', checkCursorTopics(topics).selector)
    return this.#log.cursor(topics, consumer, options)
  }

  consumer(topics: ReadTopics, consumer: string, options?: ConsumerOptions): ServedConsumer {
    this.#checkSelector('consume', checkCursorTopics(topics).selector)
    const deadLetter = options?.deadLetter
    // The server appends events there in the name of the caller. The default topic belongs to the consumed ones.
    if (deadLetter !== undefined) this.#check('append', deadLetter)
    // Otherwise a caller could use up the slots of another team, or tighten its limit.
    if (options?.limit !== undefined) this.#check('consume', options.limit.name)
    return this.#log.consumer(topics, consumer, options)
  }

  async topics(options?: TopicsOptions): Promise<string[]> {
    const patterns = (options?.deadLetters ? patternsWithLetters : patternsOf)(
      this.#grants,
      seesTopics,
    )
    return selectedTopicPage(
      options,
      (page) => topicsWithin(this.#log, patterns, { ...page, deadLetters: true }),
      (topic) => seesTopics.some((right) => allows(this.#grants, right, topic)),
    )
  }

  async describe(topic: string, options?: ConsistencyOptions): Promise<TopicDescription> {
    this.#check('read', topic)
    return this.#log.describe(topic, options)
  }

  async histogram(topics: TopicSelector, options?: HistogramOptions): Promise<HistogramBucket[]> {
    this.#checkSelector('read', checkSelector(topics))
    return this.#log.histogram(topics, options)
  }

  async cursors(options: OwnCursorsOptions = {}): Promise<CursorDescription[]> {
    return (await this.#cursors(options)).map((cursor) => visibleCursor(this.#grants, cursor))
  }

  async projections(): Promise<ProjectionDescription[]> {
    if (!seesCursors.some((right) => allowsSomewhere(this.#grants, right))) return []
    return visibleProjections(this.#grants, await this.#log.projections())
  }

  async reportProjection(
    topics: ReadTopics,
    name: string,
    report: ProjectionReport | null,
    options?: ReportOptions,
  ): Promise<void> {
    this.#checkSeesConsumers(checkReadTopics(topics))
    return this.#log.reportProjection(topics, name, report, options)
  }

  async #cursors({ topic, ...options }: OwnCursorsOptions): Promise<CursorDescription[]> {
    const patterns = patternsOf(this.#grants, seesCursors)
    const among = selectorsOf(this.#grants, seesCursors)
    const isVisible = (name: string): boolean =>
      seesWork(this.#grants, checkCursorTopics(name).selector)
    if (topic === undefined)
      return cursorsWithin(this.#log, patterns, { ...options, among }, isVisible)
    this.#checkSeesConsumers(checkCursorTopics(topic).selector)
    // The name of a cursor over several topics tells of all of them.
    return this.#log.cursors({ topic, ...options, among })
  }

  /** A preview tells of events, and of the consumer that holds them. */
  async previewRemoval(topic: string, removal: Removal): Promise<RemovalPreview> {
    this.#check('read', topic)
    this.#checkSeesConsumers({ type: 'topic', topic })
    return this.#withVisibleHolder(topic, await this.#log.previewRemoval(topic, removal))
  }

  async trim(topic: string, options: TrimOptions): Promise<TrimResult> {
    this.#check('admin', topic)
    this.#checkPosition(topic, options?.before)
    return this.#withVisibleHolder(topic, await this.#log.trim(topic, options))
  }

  async #withVisibleHolder<Result extends Pick<TrimResult, 'heldBy'>>(
    topic: string,
    result: Result,
  ): Promise<Result> {
    const isHidden = result.heldBy !== undefined && (await this.#hides(topic, result.heldBy))
    return isHidden ? { ...result, heldBy: hiddenHolder } : result
  }

  /** Whether the topic's cursors with this name all read further topics, whose cursors the caller may not list. */
  async #hides(topic: string, consumer: string): Promise<boolean> {
    if (seesCursors.some((right) => allowsAll(this.#grants, right, ''))) return false
    const named = await this.#log.cursors({ topic, consumer })
    const isSeen = (cursor: CursorDescription): boolean =>
      seesWork(this.#grants, checkCursorTopics(cursor.topic).selector)
    return named.length > 0 && !named.some(isSeen)
  }

  /**
   * A replay changes the consumers that the dead letters name, so it needs the right in their topics
   * too.
   */
  async replayDeadLetters(topic: string, options?: OwnReplayOptions): Promise<ReplayResult> {
    this.#check('admin', topic)
    const { within = [] } = options ?? {}
    for (const topics of within) this.#checkSelector('admin', checkReadTopics(topics))
    const allowed = within.length > 0 ? within : this.#administered()
    return this.#log.replayDeadLetters(topic, { ...options, within: allowed })
  }

  async settleDeadLetter(topic: string, id: bigint, action: DeadLetterAction): Promise<boolean> {
    this.#check('admin', topic)
    return this.#log.settleDeadLetter(topic, id, action, this.#administered())
  }

  async discardDeadLetters(topic: string, ids: readonly bigint[]): Promise<number> {
    this.#check('admin', topic)
    return this.#log.discardDeadLetters(topic, ids, this.#administered())
  }

  #administered(): TopicSelector[] {
    return selectorsOf(this.#grants, ['admin'])
  }

  async describeConsumer(
    topics: ReadTopics,
    consumer: string,
    options?: DescribeConsumerOptions,
  ): Promise<ConsumerDescription> {
    const { selector } = checkCursorTopics(topics)
    this.#checkSeesConsumers(selector)
    return visibleConsumer(
      this.#grants,
      selector,
      await this.#log.describeConsumer(topics, consumer, options),
    )
  }

  async pauseConsumer(topics: ReadTopics, consumer: string): Promise<void> {
    this.#checkSelector('consume', checkCursorTopics(topics).selector)
    return this.#log.pauseConsumer(topics, consumer)
  }

  async resumeConsumer(topics: ReadTopics, consumer: string): Promise<void> {
    this.#checkSelector('consume', checkCursorTopics(topics).selector)
    return this.#log.resumeConsumer(topics, consumer)
  }

  async retryNow(
    topics: ReadTopics,
    consumer: string,
    options?: RetryNowOptions,
  ): Promise<RetryNowResult> {
    this.#checkSelector('consume', checkCursorTopics(topics).selector)
    return this.#log.retryNow(topics, consumer, options)
  }

  /** Administrators may do this too, because a hold stops their trims. */
  async setHold(topics: ReadTopics, consumer: string, hold: boolean): Promise<boolean> {
    this.#checkSeesConsumers(checkCursorTopics(topics).selector)
    return this.#log.setHold(topics, consumer, hold)
  }

  async redact(topics: TopicSelector, options: RedactOptions): Promise<RedactResult> {
    const selector = checkSelector(topics)
    this.#checkSelector('admin', selector)
    if (selector.type === 'prefix')
      await checkErasedLetters(this.#log, this.#grants, selector.prefix)
    const report = options?.onWarning
    if (typeof report !== 'function') return this.#log.redact(topics, options)
    // The warning about workflow runs that remain after a redaction names all their journals. So this drops it, and
    // builds it again from the journals that the caller may see.
    let hasRuns = false
    const onWarning = (text: string): void => {
      if (isOfRemainingRuns(text)) hasRuns = true
      else report(text)
    }
    const result = await this.#log.redact(topics, { ...options, onWarning })
    const mayName = (journal: string): boolean =>
      allows(this.#grants, 'read', journal) || allows(this.#grants, 'admin', journal)
    if (hasRuns) await reportRemainingRuns(this.#log, options, topics, mayName)
    return result
  }

  async setRetention(topic: string, retention: Retention | null): Promise<void> {
    this.#check('admin', topic)
    return this.#log.setRetention(topic, retention)
  }

  async deleteTopic(topic: string, options?: DeleteTopicOptions): Promise<void> {
    this.#check('admin', topic)
    try {
      await this.#log.deleteTopic(topic, options)
    } catch (error) {
      const holder = isGoetheError(error, 'GOETHE_CONFLICT') && error.details.consumer
      const isHidden = options?.ifUnused && holder && (await this.#hides(topic, holder))
      throw isHidden ? isHeldTopic(topic, hiddenHolder) : error
    }
  }

  verify(options?: VerifyOptions): AsyncIterableIterator<VerifyStep> {
    this.#checkAll('admin', '')
    return this.#log.verify(options)
  }

  async exportTo(sink: ByteSink, options?: ExportOptions): Promise<TransferResult> {
    this.#checkAll('admin', '')
    return this.#log.exportTo(sink, options)
  }

  async importFrom(
    source: AsyncIterable<Uint8Array>,
    options?: ImportOptions,
  ): Promise<TransferResult> {
    this.#checkAll('admin', '')
    return this.#log.importFrom(source, options)
  }

  /** Allowed for every identified caller, because it names no topic. */
  confirm(): Promise<void> {
    return this.#log.confirm()
  }

  /** Allowed for every identified caller, because it names no topic. */
  async history(options?: HistoryOptions): Promise<HistoryResult> {
    if (options?.of !== undefined) this.#checkSelector('read', checkReadTopics(options.of))
    return this.#log.history(options)
  }

  /** Needs no right, like `status`: it names no topic, and changes no event. */
  async waitForErasure(options?: OwnErasureOptions): Promise<void> {
    return this.#log.waitForErasure(options)
  }

  /** Allowed for every identified caller, because it names no topic. */
  status(): LogStatus {
    return this.#log.status()
  }

  async close(): Promise<void> {
    this.#checkAll('admin', '')
    return this.#log.close()
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  /**
   * The outcome of an append with `unless` tells whether such events exist, so it requires the right to read them.
   * `keepRecords` imports the log's own records, such as dead letters, which have effects in other topics, so it
   * requires `admin` on all.
   */
  #appendRefusal(topic: string, conditions?: AppendConditions): GoetheError | undefined {
    const refusal = this.#refusal('append', topic) ?? this.#scheduleRefusal(topic, conditions)
    if (conditions?.keepRecords && !allowsAll(this.#grants, 'admin', '')) {
      return refusal ?? recordsForbidden()
    }
    const unless = conditions?.unless
    if (refusal !== undefined || unless === undefined) return refusal
    return this.#selectorRefusal('read', checkReadTopics(unless?.in ?? topic))
  }

  /** Scheduling needs the rights of the later append. Nobody checks them when the event is due. */
  #scheduleRefusal(ofAppend: string, conditions?: AppendConditions): GoetheError | undefined {
    if (conditions?.schedule === undefined && conditions?.unschedule === undefined) return undefined
    const changes = checkScheduleChanges(ofAppend, conditions.schedule, conditions.unschedule)
    let refusal: GoetheError | undefined
    for (const { topic } of changes?.removed ?? []) refusal ??= this.#refusal('append', topic)
    for (const { topic, unless } of changes?.added ?? [])
      refusal ??= this.#appendRefusal(topic, { unless })
    return refusal
  }

  #refusal(right: Right, topic: string): GoetheError | undefined {
    return refusalOf(this.#grants, right, topic)
  }

  #check(right: Right, topic: string): void {
    const refusal = this.#refusal(right, topic)
    if (refusal !== undefined) throw refusal
  }

  #checkAll(right: Right, prefix: string): void {
    const refusal = this.#allRefusal(right, prefix)
    if (refusal !== undefined) throw refusal
  }

  #allRefusal(right: Right, prefix: string): GoetheError | undefined {
    return allowsAll(this.#grants, right, prefix) ? undefined : forbidden(right, `${prefix}*`)
  }

  /**
   * Throws unless the caller may see the consumers and projections of these topics, which needs `consume` or `admin`.
   */
  #checkSeesConsumers(topics: CheckedTopics): void {
    if (!seesWork(this.#grants, topics)) this.#checkSelector('consume', topics)
  }

  #checkSelector(right: Right, selector: CheckedTopics): void {
    const refusal = this.#selectorRefusal(right, selector)
    if (refusal !== undefined) throw refusal
  }

  #selectorRefusal(right: Right, selector: CheckedTopics): GoetheError | undefined {
    if (selector.type === 'list') {
      const refused = selector.topics.find((topic) => !allows(this.#grants, right, topic))
      return refused === undefined ? undefined : forbidden(right, refused)
    }
    return selector.type === 'topic'
      ? this.#refusal(right, selector.topic)
      : this.#allRefusal(right, selector.prefix)
  }

  /**
   * A position may refer to a consumer's cursor, and reading that requires the right to consume.
   */
  #checkPosition(topic: string, position: ReadOptions['from']): void {
    const isCursor =
      typeof position === 'string' ? position.startsWith('cursor:') : 'cursor' in Object(position)
    if (isCursor) this.#check('consume', topic)
  }
}

/**
 * Returns the error for a call that the grants do not allow, or undefined if they allow it. Throws
 * ArgumentError for an invalid topic name, whoever calls.
 */
export function refusalOf(
  grants: readonly Grant[],
  right: Right,
  topic: string,
): GoetheError | undefined {
  if (allows(grants, right, topic)) return undefined
  nameBytes('topic', topic)
  return forbidden(right, topic)
}

/** The refusal names only what the caller asked for, and reveals nothing about existing topics. */
export function forbidden(right: Right, topics: string): GoetheError {
  return new GoetheError(
    'GOETHE_FORBIDDEN',
    `Missing permission '${right}' on '${topics}'; ask the operator for it`,
  )
}

/** For a request that the server refuses before it has read the topics. */
export function appendsForbidden(): GoetheError {
  return new GoetheError(
    'GOETHE_FORBIDDEN',
    "Missing permission 'append': the caller has it on no topic; ask the operator for it",
  )
}

function recordsForbidden(): GoetheError {
  return new GoetheError(
    'GOETHE_FORBIDDEN',
    "Missing permission 'admin' on '*', which is required to import the log's own records, such " +
      'as dead letters and redacted events; `goethe import --format events` makes ordinary events of them',
  )
}
