import type {
  AppendAllOptions,
  AppendConditions,
  AppendEntry,
  AppendOptions,
  BasicLogApi,
  Clock,
  ConsistencyOptions,
  ConsumerDescription,
  ConsumerOptions,
  CursorDescription,
  CursorOptions,
  CursorsOptions,
  DeadLetterAction,
  DeleteTopicArgument,
  DescribeConsumerOptions,
  DisposableReader,
  ErasureOptions,
  EventOf,
  EventShape,
  HistogramBucket,
  HistogramOptions,
  HistoryOptions,
  HistoryResult,
  LogEvent,
  NewEvent,
  Payload,
  PositionInput,
  ProjectionDescription,
  ProjectionReport,
  ReadOptions,
  ReadTopics,
  Receipt,
  RedactOptions,
  RedactResult,
  Removal,
  RemovalPreview,
  ReplayOptions,
  ReplayResult,
  ReportOptions,
  Retention,
  RetryNowOptions,
  RetryNowResult,
  RunOutcome,
  ScheduleOptions,
  ScheduledOptions,
  SeekOptions,
  TopicDescription,
  TopicSelector,
  TopicsOptions,
  TrimOptions,
  TrimResult,
  WaitingEvent,
} from '@goethe/core'
import { ArgumentError } from '@goethe/core'
import {
  type CursorOwner,
  DeclaredHolds,
  afterStarCheck,
  checkAppend,
  checkAppendAll,
  checkConsistencyOptions,
  checkCursors,
  checkDeleteOptions,
  checkDescribeConsumer,
  checkErasureOptions,
  checkHistory,
  checkPauseConsumer,
  checkQuery,
  checkRead,
  checkReadTopics,
  checkRedact,
  checkDiscard,
  checkRemoval,
  checkReplay,
  checkReport,
  checkRetention,
  checkRetryNow,
  checkScheduled,
  checkSeek,
  checkSelector,
  checkSetHold,
  checkSettle,
  checkSignal,
  checkTopics,
  checkTrim,
  cursorOwner,
  erasing,
  exactHistogram,
  exactPeriod,
  exactRemoteTrim,
  hasConditions,
  isStarTopic,
  isTimePosition,
  itemsOf,
  nameBytes,
  optionsToSchedule,
  plainTopicOf,
  readStarTopic,
  shareRetentions,
  lostTopic,
  starCheckOf,
  textOfTime,
  timeOfTrim,
  withLookUpCheck,
  topicsArgument,
  trimResultOf,
  warnOfRedaction,
  wholeCursorList,
  wholeScheduledList,
  wholeTopicList,
  withJson,
  withPeriodRefusal,
  withTimeSpan,
  withoutIndex,
  type OwnTrimOptions,
} from '@goethe/core/internal'
import { CallsInFlight } from '../calls-in-flight.js'
import { closedError, deleting } from '../connection/error-kinds.js'
import { ReleaseCheck } from '../release-check.js'
import { type RemoteCursor, remoteCursor } from '../remote-cursor.js'
import { TimeStarts } from '../time-starts.js'
import { AppendSender } from './append/append-sender.js'
import { WebConsumer } from './consume/web-consumer.js'
import { httpCursor } from './http-cursor.js'
import type { CheckedWebOptions } from './options.js'
import { idText, matchText, positionText, topicsQuery } from './query.js'
import { type EventJson, eventOfJson } from './read/event-json.js'
import { EventPages } from './read/event-pages.js'
import { WebReader, withoutGaps } from './read/event-reader.js'
import { LiveEvents } from './read/live-events.js'
import { type Query, Requests, type WebRequest, pathPart } from './requests.js'
import {
  type BucketJson,
  type ConsumerJson,
  type CursorJson,
  type PreviewJson,
  type ProjectionJson,
  type TopicJson,
  type TrimJson,
  bucketOfJson,
  consumerOfJson,
  cursorOfJson,
  previewOfJson,
  projectionOfJson,
  topicOfJson,
  trimOfJson,
} from './results.js'
import { type WaitingJson, waitingOfJson } from './waiting-json.js'

/**
 * An event log on a server, over its HTTP API: for browsers, Deno, Bun and edge workers. Its methods
 * and argument checks are those of an embedded log. It sends nothing before the first call.
 *
 * Every call ends: with a result, or after `deadlineMs` with GOETHE_UNAVAILABLE or GOETHE_DEADLINE.
 * An append ends with GOETHE_DEADLINE or GOETHE_OUTCOME_UNKNOWN if its events may have been stored.
 * Calls also reject with GOETHE_UNAUTHENTICATED, GOETHE_FORBIDDEN, GOETHE_LIMIT and
 * GOETHE_READ_ONLY.
 */
export class WebClient implements BasicLogApi {
  readonly #requests: Requests
  readonly #sender: AppendSender
  readonly #retentions = shareRetentions(this)
  readonly #consumers = new Set<WebConsumer>()
  readonly #calls = new CallsInFlight()
  readonly #clock: Clock
  readonly #owner: CursorOwner
  readonly #starts: TimeStarts
  readonly #holds = new DeclaredHolds((...given) => this.#storeHold(...given))
  readonly #release: ReleaseCheck
  #closing: Promise<void> | undefined

  /** @internal Use `connect`. */
  constructor(urls: readonly string[], options: CheckedWebOptions) {
    this.#requests = new Requests(urls, options)
    this.#clock = this.#requests.options.clock
    this.#owner = cursorOwner(this, this.#clock)
    this.#sender = new AppendSender(this.#requests)
    this.#starts = new TimeStarts(this, {
      gate: this.#requests.gate,
      status: (signal) => this.#requests.call({ path: '/status', mayLackRoute: true }, signal),
    })
    this.#release = new ReleaseCheck({
      gate: this.#requests.gate,
      status: () => this.#requests.call({ path: '/status', mayLackRoute: true }),
      refuseUnsent: (error) => this.#sender.refuseUnsent(error),
    })
  }

  /**
   * Appends one event or several; see `EventLogApi`. The client batches appends that are called in the same turn
   * of the event loop, or while a request is in flight. Appends to one topic keep their order. An AbortSignal
   * cancels an append that was not sent yet.
   */
  append(
    topic: string,
    payloads: Payload | NewEvent | readonly (Payload | NewEvent)[],
    options?: AppendOptions,
  ): Promise<Receipt> {
    try {
      nameBytes('topic', topic)
      const part = checkAppend(
        topic,
        payloads,
        options as AppendConditions | undefined,
        this.#clock,
      )
      checkSignal(options?.signal)
      this.#assertOpen()
      this.#release.beforeAppend(part)
      return this.#sender.append(part, options?.signal)
    } catch (error) {
      // Not an async function, whose promise would hide the caller in the stack of a rejection.
      return Promise.reject(error as Error)
    }
  }

  appendAll(entries: readonly AppendEntry[], options: AppendAllOptions = {}): Promise<Receipt[]> {
    try {
      const parts = checkAppendAll(entries, options, this.#clock)
      checkSignal(options.signal)
      this.#assertOpen()
      for (const part of parts) this.#release.beforeAppend(part)
      return this.#sender.appendAll(parts, options.signal)
    } catch (error) {
      return Promise.reject(error as Error)
    }
  }

  async schedule(
    topic: string,
    event: Payload | NewEvent,
    options: ScheduleOptions,
  ): Promise<void> {
    await this.append(topic, [], optionsToSchedule(event, options))
  }

  async unschedule(topic: string, key: string): Promise<void> {
    await afterStarCheck(starCheckOf(this, topic, 'names'), () =>
      this.append(topic, [], { unschedule: [{ key }] }),
    )
  }

  scheduled(topics: TopicSelector, options?: ScheduledOptions): Promise<WaitingEvent[]> {
    return wholeScheduledList(this, topics, options, (page) => this.#pageOfScheduled(topics, page))
  }

  async #pageOfScheduled(
    topics: TopicSelector,
    options?: ScheduledOptions,
  ): Promise<WaitingEvent[]> {
    this.#assertOpen()
    const query = { ...checkScheduled(topics, options), ...topicsQuery(checkSelector(topics)) }
    const { events } = await this.#call<{ events: WaitingJson[] }>({ path: '/scheduled', query })
    return events.map(waitingOfJson)
  }

  async runScheduled(topic: string, position: string): Promise<RunOutcome> {
    this.#assertOpen()
    const path = `${pathOf(topic)}/run-scheduled`
    return (await this.#post<{ outcome: RunOutcome }>(path, { position })).outcome
  }

  read<Shape extends EventShape = never>(
    topics: ReadTopics,
    options: ReadOptions = {},
  ): DisposableReader<EventOf<Shape>> {
    if (!isStarTopic(topics)) return this.#read<Shape>(topics, options)
    return readStarTopic(this, topics, (topic) => this.#read<Shape>(topic, options))
  }

  #read<Shape extends EventShape>(
    topics: ReadTopics,
    options: ReadOptions,
  ): DisposableReader<EventOf<Shape>> {
    this.#assertOpen()
    const { bounds, follow, ...checked } = checkRead(topics, options, this.#clock)
    const { match, to, limit, refusesGaps } = bounds
    const period = exactPeriod(options, this.#clock)
    const request = { ...checked, match, to, period, limit, refusesGaps, signal: options.signal }
    const { selector, from, consistency, signal } = request
    const time = from.type === 'id' ? from.time : undefined
    const open =
      time === undefined
        ? () => new (follow ? LiveEvents : EventPages)(this.#requests, request)
        : async () => {
            const id = await this.#starts.idOf(selector, time, { consistency, signal })
            return new LiveEvents(this.#requests, { ...request, from: { type: 'id', id } })
          }
    const openChecked = async () =>
      withoutGaps(await open(), (trimmedAfter) => lostTopic(this, topics, { trimmedAfter }))
    return new WebReader<EventOf<Shape>>(refusesGaps ? openChecked : open, signal, !follow)
  }

  seek(
    topics: ReadTopics,
    position: PositionInput,
    options: SeekOptions = {},
  ): Promise<LogEvent | undefined> {
    return withLookUpCheck(this, topics, this.#seek(topics, position, options), 'lists')
  }

  async #seek(
    topics: ReadTopics,
    position: PositionInput,
    options: SeekOptions,
  ): Promise<LogEvent | undefined> {
    this.#assertOpen()
    const seek = checkSeek(topics, position, options, this.#clock)
    const { from, nearest, comparesTimes, consistency } = seek
    const topic = plainTopicOf(topics, seek, options)
    const byTime = isTimePosition(position) || undefined
    const { event } = await this.#call<{ event: EventJson | null }>({
      path: topic === undefined ? '/seek' : `/topics/${pathPart(topic)}/seek`,
      query: {
        ...(topic === undefined && topicsQuery(checkReadTopics(topics))),
        at: byTime ? textOfTime(seek.time!, comparesTimes) : positionText(from),
        match: matchText(checkQuery(options.match)),
        byTime,
        nearest,
        consistency,
      },
    })
    return event === null ? undefined : eventOfJson(event)
  }

  cursor(topics: ReadTopics, consumer: string, options?: CursorOptions): RemoteCursor {
    this.#assertOpen()
    return remoteCursor(
      topics,
      consumer,
      options,
      (cursor) => httpCursor(this.#requests, cursor),
      this.#holds,
      this.#owner,
      this.#starts,
    )
  }

  consumer(topics: ReadTopics, consumer: string, options?: ConsumerOptions): WebConsumer {
    this.#assertOpen()
    const own = new WebConsumer(this.#requests, this.#starts, topics, consumer, options, () => {
      this.#consumers.delete(own)
    })
    this.#consumers.add(own)
    const check = starCheckOf(this, topics)
    return this.#holds.addConsumer(
      WebConsumer.checked(this, own, this.#owner, check),
      options,
      check,
    )
  }

  topics(options?: TopicsOptions): Promise<string[]> {
    return wholeTopicList(this, options, (page) => this.#pageOfTopics(page))
  }

  async #pageOfTopics(options: TopicsOptions = {}): Promise<string[]> {
    this.#assertOpen()
    const query = { ...checkTopics(options) }
    return (await this.#call<{ topics: string[] }>({ path: '/topics', query })).topics
  }

  async describe(topic: string, options?: ConsistencyOptions): Promise<TopicDescription> {
    this.#assertOpen()
    const path = pathOf(topic)
    const query = { consistency: checkConsistencyOptions(options) }
    const description = topicOfJson(await this.#call<TopicJson>({ path, query }))
    return await withTimeSpan(this, description, options)
  }

  async histogram(
    topics: TopicSelector,
    options: HistogramOptions = {},
  ): Promise<HistogramBucket[]> {
    this.#assertOpen()
    const { interval, timeZone, ...times } = exactHistogram(options, this.#clock)
    const query: Query = {
      interval,
      timeZone,
      byTime: true,
      ...topicsQuery(checkSelector(topics)),
      ...Object.fromEntries(Object.entries(times).map(([name, id]) => [name, idText(id)])),
    }
    const { buckets } = await this.#call<{ buckets: BucketJson[] }>({ path: '/histogram', query })
    return buckets.map(bucketOfJson)
  }

  cursors(options?: CursorsOptions): Promise<CursorDescription[]> {
    return wholeCursorList(options, (page) => this.#pageOfCursors(page))
  }

  async #pageOfCursors(options: CursorsOptions = {}): Promise<CursorDescription[]> {
    this.#assertOpen()
    const { topic, after, limit } = checkCursors(options)
    const query = { topic, limit, afterTopic: after?.topic, afterConsumer: after?.consumer }
    const { cursors } = await this.#holds.after(() =>
      this.#call<{ cursors: CursorJson[] }>({ path: '/cursors', query }),
    )
    return cursors.map(cursorOfJson)
  }

  async trim(topic: string, options: TrimOptions): Promise<TrimResult> {
    this.#assertOpen()
    return await this.#calls.add(this.#trim(topic, options))
  }

  /** `close` may begin between the two calls of a trim by age, and must not drop the second one. */
  async #trim(topic: string, options: OwnTrimOptions): Promise<TrimResult> {
    const path = `${pathOf(topic)}/trim`
    const exact = await exactRemoteTrim(this, options, this.#clock)
    const first = checkTrim(topic, exact)
    const time = timeOfTrim(first)
    const body =
      time === undefined
        ? { before: positionText(first) }
        : { before: textOfTime(time, true), byTime: true }
    const { isExpiry } = options
    const send = (): Promise<TrimJson> =>
      this.#post<TrimJson>(path, { ...body, isExpiry }).catch((error: unknown) => {
        // A server of release 0.14 refuses that field.
        if (!isExpiry || !(error instanceof ArgumentError)) throw error
        return this.#post<TrimJson>(path, body)
      })
    const json = await this.#holds.beforeRemoval(topic, send)
    return await trimResultOf(this, topic, time, trimOfJson(json))
  }

  async previewRemoval(topic: string, removal: Removal): Promise<RemovalPreview> {
    this.#assertOpen()
    const checked = checkRemoval(topic, removal)
    const query =
      'before' in checked ? { before: await this.#textOfTrim(topic, checked) } : checked.retention
    const request = { path: `${pathOf(topic)}/removal-preview`, query: { ...query } }
    const ask = (): Promise<PreviewJson> => this.#call(request)
    return previewOfJson(await this.#holds.beforeRemoval(topic, ask))
  }

  async #textOfTrim(topic: string, options: TrimOptions): Promise<string> {
    const first = checkTrim(topic, await exactRemoteTrim(this, options, this.#clock))
    const time = timeOfTrim(first)
    return time === undefined ? positionText(first) : textOfTime(time, true)
  }

  async projections(): Promise<ProjectionDescription[]> {
    this.#assertOpen()
    const answer = await this.#call<{ projections: ProjectionJson[] }>({ path: '/projections' })
    return answer.projections.map(projectionOfJson)
  }

  async reportProjection(
    topics: ReadTopics,
    name: string,
    report: ProjectionReport | null,
    options?: ReportOptions,
  ): Promise<void> {
    this.#assertOpen()
    const { selector, checked } = checkReport(topics, name, report, options)
    const body = withJson({
      topics: topicsArgument(selector),
      name,
      ...(checked && { report: { ...checked, match: checked.match && itemsOf(checked.match) } }),
    })
    await this.#post('/projections/report', body, options?.signal)
  }

  async replayDeadLetters(topic: string, options: ReplayOptions = {}): Promise<ReplayResult> {
    this.#assertOpen()
    const { match, limit } = checkReplay(topic, options)
    const { consumer, signal } = options
    const body = {
      match: match && itemsOf(match),
      consumer,
      limit: limit === Infinity ? undefined : limit,
    }
    return this.#post<ReplayResult>(`${pathOf(topic)}/replay`, body, signal)
  }

  async settleDeadLetter(topic: string, id: bigint, action: DeadLetterAction): Promise<boolean> {
    this.#assertOpen()
    checkSettle(topic, id, action)
    const body = { id: String(id), action }
    return (await this.#post<{ settled: boolean }>(`${pathOf(topic)}/settle`, body)).settled
  }

  async discardDeadLetters(topic: string, ids: readonly bigint[]): Promise<number> {
    this.#assertOpen()
    checkDiscard(topic, ids)
    const body = { ids: ids.map(String) }
    return (await this.#post<{ count: number }>(`${pathOf(topic)}/discard`, body)).count
  }

  describeConsumer(
    topics: ReadTopics,
    consumer: string,
    options?: DescribeConsumerOptions,
  ): Promise<ConsumerDescription> {
    return withLookUpCheck(this, topics, this.#describeConsumer(topics, consumer, options), 'lists')
  }

  async #describeConsumer(
    topics: ReadTopics,
    consumer: string,
    options?: DescribeConsumerOptions,
  ): Promise<ConsumerDescription> {
    this.#assertOpen()
    const { topics: checked, limit, backlog } = checkDescribeConsumer(topics, consumer, options)
    const path = `${cursorPath(checked.name, consumer)}/work`
    return consumerOfJson(await this.#call<ConsumerJson>({ path, query: { limit, backlog } }))
  }

  async pauseConsumer(topics: ReadTopics, consumer: string): Promise<void> {
    this.#assertOpen()
    const path = cursorPath(checkPauseConsumer(topics, consumer).name, consumer)
    await this.#holds.after(() => this.#post(`${path}/pause`, {}))
  }

  async resumeConsumer(topics: ReadTopics, consumer: string): Promise<void> {
    this.#assertOpen()
    const path = cursorPath(checkPauseConsumer(topics, consumer).name, consumer)
    await this.#holds.after(() => this.#post(`${path}/resume`, {}))
  }

  async retryNow(
    topics: ReadTopics,
    consumer: string,
    options?: RetryNowOptions,
  ): Promise<RetryNowResult> {
    this.#assertOpen()
    const { topics: checked, match, id, signal } = checkRetryNow(topics, consumer, options)
    const path = `${cursorPath(checked.name, consumer)}/retry`
    const body = { match: match && itemsOf(match), id: id?.toString() }
    return await this.#holds.after(() => this.#post<RetryNowResult>(path, body, signal))
  }

  setHold(topics: ReadTopics, consumer: string, hold: boolean): Promise<boolean> {
    const check = hold ? starCheckOf(this, topics) : undefined
    return afterStarCheck(check, () =>
      this.#holds.after(() => this.#storeHold(topics, consumer, hold)),
    )
  }

  async redact(topics: TopicSelector, options: RedactOptions): Promise<RedactResult> {
    const checking = starCheckOf(this, topics, 'prefixes')?.run()
    if (checking) await checking
    this.#assertOpen()
    const { query, period, reason, keepTags, dryRun } = checkRedact(topics, options, this.#clock)
    const request = this.#post<RedactResult & { warnings?: string[] }>('/redact', {
      topics,
      match: query && itemsOf(query),
      since: period?.since?.toISOString(),
      until: period?.until?.toISOString(),
      reason,
      ...(options.keepTags !== undefined && { keepTags }),
      dryRun,
    })
    const call = withPeriodRefusal(options, request)
    const { count, warnings = [] } = await (dryRun ? call : erasing(this, topics, call))
    warnOfRedaction(this, options, warnings)
    return { count }
  }

  async waitForErasure(options?: ErasureOptions): Promise<void> {
    checkErasureOptions(options)
    for (let answer = { erased: false, upTo: '0' }; !answer.erased;) {
      this.#assertOpen()
      answer = await this.#call({ path: '/erasure', query: { upTo: answer.upTo } }, options?.signal)
    }
  }

  async setRetention(topic: string, retention: Retention | null): Promise<void> {
    const checking = retention && starCheckOf(this, topic, 'names')?.run()
    if (checking) await checking
    this.#assertOpen()
    const kept = checkRetention(retention)
    const path = `${pathOf(topic)}/retention`
    await this.#call(
      kept === null
        ? { method: 'DELETE', path }
        : { method: 'PUT', path, body: JSON.stringify(kept) },
    )
    this.#retentions.note(topic, kept)
  }

  deleteTopic(topic: string, options?: DeleteTopicArgument): Promise<void>
  async deleteTopic(topic: string, options?: DeleteTopicArgument, array?: unknown): Promise<void> {
    this.#assertOpen()
    const path = pathOf(topic)
    const conditions = checkDeleteOptions(withoutIndex(topic, options, array))
    const { lastId, ifUnused } = conditions
    const body = JSON.stringify({ lastId: lastId?.toString(), ifUnused })
    // DELETE takes no conditions.
    const request = hasConditions(conditions)
      ? ({ method: 'POST', path: `${path}/delete`, body } as const)
      : ({ method: 'DELETE', path } as const)
    const remove = (): Promise<void> => deleting((onRetry) => this.#call({ onRetry, ...request }))
    await erasing(this, topic, ifUnused ? this.#holds.beforeRemoval(topic, remove) : remove())
    this.#retentions.note(topic, null)
  }

  async history(options?: HistoryOptions): Promise<HistoryResult> {
    this.#assertOpen()
    const { at, of, includes } = checkHistory(options)
    const query = { at, includes, now: options?.now || undefined, ...(of && topicsQuery(of)) }
    return {
      includes: undefined,
      ...(await this.#call<{ point: string }>({ path: '/history', query })),
    }
  }

  /** Waits for the appends in flight, and ends readers and consumers with GOETHE_CLOSED. Idempotent. */
  close(): Promise<void> {
    this.#closing ??= erasing(this, '*', this.#close())
    return this.#closing
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  async #close(): Promise<void> {
    this.#holds.flush()
    this.#owner.starts.close()
    await Promise.all([
      this.#sender.idle(),
      this.#calls.ended(),
      ...[...this.#consumers].map((consumer) => consumer.end(closedError())),
    ])
    this.#requests.close()
  }

  async #storeHold(topics: ReadTopics, consumer: string, hold: boolean): Promise<boolean> {
    this.#assertOpen()
    const path = cursorPath(checkSetHold(topics, consumer, hold).name, consumer)
    return (await this.#post<{ exists: boolean }>(`${path}/hold`, { hold })).exists
  }

  #post<Answer>(path: string, body: object, signal?: AppendOptions['signal']): Promise<Answer> {
    return this.#call({ method: 'POST', path, body: JSON.stringify(body) }, signal)
  }

  /** Makes a call that `close` waits for. */
  #call<Answer>(request: WebRequest, signal?: AppendOptions['signal']): Promise<Answer> {
    return this.#calls.add(this.#requests.call<Answer>(request, signal))
  }

  #assertOpen(): void {
    if (this.#closing !== undefined) throw closedError()
  }
}

function pathOf(topic: string): string {
  nameBytes('topic', topic)
  return `/topics/${pathPart(topic)}`
}

function cursorPath(topics: string, consumer: string): string {
  return `/topics/${pathPart(topics)}/cursors/${pathPart(consumer)}`
}
