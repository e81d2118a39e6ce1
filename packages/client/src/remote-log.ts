/**
 * The methods of a log on a server, as far as they do not depend on the protocol. Both clients inherit them. They come
 * as a mixin, because only the gRPC client is also an EventEmitter. A star check catches a topic name that looks like a
 * pattern, such as 'order-*', and `erasing` drops the cached states of `decide` and `fold` after a call that removes
 * events.
 *
 * The option `hold` of a cursor or consumer is stored in the background. `#holds.after` and `#holds.beforeRemoval` make
 * a call wait for that, and the latter rejects if a hold of its topic has failed. `#starts` turns a time at which a
 * reader begins into an id. The `whole…List` functions fetch a list page by page.
 */
import type {
  AppendAllOptions,
  AppendConditions,
  AppendEntry,
  AppendOptions,
  BasicLogApi,
  ConsistencyOptions,
  ConsumerApi,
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
import { checkAppend, checkAppendAll, optionsToSchedule } from '@goethe/core/internal/append'
import {
  checkErasureOptions,
  checkRemoval,
  checkSignal,
  checkTrim,
  exactRedact,
  nameBytes,
  timeOfTrim,
} from '@goethe/core/internal/arguments'
import { ConsumerShell } from '@goethe/core/internal/consumer'
import { type CursorOwner, DeclaredHolds, cursorOwner } from '@goethe/core/internal/cursor'
import { erasing } from '@goethe/core/internal/decide'
import {
  afterStarCheck,
  isStarTopic,
  readStarTopic,
  starCheckOf,
  wholeCursorList,
  wholeScheduledList,
  wholeTopicList,
  withLookUpCheck,
  withTimeSpan,
} from '@goethe/core/internal/read'
import {
  exactRemoteTrim,
  shareRetentions,
  trimResultOf,
  withPeriodRefusal,
  withoutIndex,
} from '@goethe/core/internal/removal'
import { closedError, deleting } from './connection/error-kinds.js'
import { type RemoteCursor, remoteCursor } from './remote-cursor.js'
import { TimeStarts } from './time-starts.js'
import type { EndableConsumer, Operations, Transport } from './transport.js'

/** The methods that both clients have. */
export interface RemoteLog<Consumer extends ConsumerApi> extends BasicLogApi {
  // `BasicLogApi` has these three as properties, which a client could not declare again as methods.
  append(...given: Parameters<BasicLogApi['append']>): Promise<Receipt>
  appendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): Promise<Receipt[]>
  close(): Promise<void>
  cursor(topics: ReadTopics, consumer: string, options?: CursorOptions): RemoteCursor
  consumer(topics: ReadTopics, consumer: string, options?: ConsumerOptions): Consumer
}

/** The base class of a client. Programs get a client from `connect`. */
export interface RemoteLogClass<Base, Consumer extends ConsumerApi> {
  /** @internal */
  new (transport: Transport<Consumer & EndableConsumer>): Base & RemoteLog<Consumer>
  new (transport: never): Base & RemoteLog<Consumer>
}

/** Returns a subclass of `Base` with the methods of a log. */
export function withRemoteLog<Base extends object, Consumer extends EndableConsumer>(
  Base: new () => Base,
): RemoteLogClass<Base, Consumer> {
  class Log extends (Base as new () => object) implements RemoteLog<Consumer> {
    readonly #transport: Transport<Consumer>
    /** The retentions that this client has set. `decide` and `fold` need them with a server of release 0.14. */
    readonly #retentions = shareRetentions(this)
    readonly #consumers = new Set<Consumer>()
    readonly #owner: CursorOwner
    readonly #starts: TimeStarts
    readonly #holds = new DeclaredHolds((...given) => this.#operate('setHold', ...given))

    constructor(transport: Transport<Consumer>) {
      super()
      this.#transport = transport
      this.#owner = cursorOwner(this, transport.clock)
      this.#starts = new TimeStarts(this, transport)
    }

    // Not async: that would cost two more promises for each append, and hide the caller in the stack of a rejection.
    append(
      topic: string,
      payloads: Payload | NewEvent | readonly (Payload | NewEvent)[],
      options?: AppendOptions,
    ): Promise<Receipt> {
      const transport = this.#transport
      try {
        nameBytes('topic', topic)
        const conditions = options as AppendConditions | undefined
        const part = checkAppend(topic, payloads, conditions, transport.clock)
        const signal = options?.signal
        if (signal !== undefined) checkSignal(signal)
        transport.calls.assertOpen()
        // An append with a time waits for the check that the server is not older than release 0.14.
        transport.release.beforeAppend(part)
        return transport.append(part, signal)
      } catch (error) {
        return Promise.reject(error as Error)
      }
    }

    appendAll(entries: readonly AppendEntry[], options: AppendAllOptions = {}): Promise<Receipt[]> {
      const transport = this.#transport
      try {
        const parts = checkAppendAll(entries, options, transport.clock)
        checkSignal(options.signal)
        transport.calls.assertOpen()
        for (const part of parts) transport.release.beforeAppend(part)
        return transport.appendAll(parts, options.signal)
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
      return wholeScheduledList(this, topics, options, (page) =>
        this.#operate('scheduled', topics, page),
      )
    }

    runScheduled(topic: string, position: string): Promise<RunOutcome> {
      return this.#operate('runScheduled', topic, position)
    }

    read<Shape extends EventShape = never>(
      topics: ReadTopics,
      options: ReadOptions = {},
    ): DisposableReader<EventOf<Shape>> {
      if (!isStarTopic(topics)) return this.#read(topics, options)
      return readStarTopic(this, topics, (topic) => this.#read<EventOf<Shape>>(topic, options))
    }

    #read<Event extends LogEvent>(
      topics: ReadTopics,
      options: ReadOptions,
    ): DisposableReader<Event> {
      this.#transport.calls.assertOpen()
      return this.#transport.read(topics, options, this.#starts)
    }

    seek(
      topics: ReadTopics,
      position: PositionInput,
      options?: SeekOptions,
    ): Promise<LogEvent | undefined> {
      const call = this.#operate('seek', topics, position, options)
      return withLookUpCheck(this, topics, call, 'lists')
    }

    cursor(topics: ReadTopics, consumer: string, options?: CursorOptions): RemoteCursor {
      this.#transport.calls.assertOpen()
      return remoteCursor(
        topics,
        consumer,
        options,
        (cursor) => this.#transport.cursor(cursor),
        this.#holds,
        this.#owner,
        this.#starts,
      )
    }

    consumer(topics: ReadTopics, consumer: string, options?: ConsumerOptions): Consumer {
      this.#transport.calls.assertOpen()
      const worker = this.#transport.consumer(this.#starts, topics, consumer, options, () => {
        this.#consumers.delete(worker)
      })
      this.#consumers.add(worker)
      const check = starCheckOf(this, topics)
      const checked = ConsumerShell.checked(this, worker, this.#owner, check)
      return this.#holds.addConsumer(checked, options, check)
    }

    topics(options?: TopicsOptions): Promise<string[]> {
      return wholeTopicList(this, options, (page) => this.#operate('topics', page))
    }

    async describe(topic: string, options?: ConsistencyOptions): Promise<TopicDescription> {
      return await withTimeSpan(this, await this.#operate('describe', topic, options), options)
    }

    histogram(topics: TopicSelector, options?: HistogramOptions): Promise<HistogramBucket[]> {
      return this.#operate('histogram', topics, options)
    }

    cursors(options?: CursorsOptions): Promise<CursorDescription[]> {
      return wholeCursorList(options, (page) =>
        this.#holds.after(() => this.#operate('cursors', page)),
      )
    }

    async trim(topic: string, options: TrimOptions): Promise<TrimResult> {
      const { calls } = this.#transport
      calls.assertOpen()
      return await calls.add(this.#trim(topic, options))
    }

    /** `close` may begin between the two calls of a trim by age, and must not drop the second one. */
    async #trim(topic: string, options: TrimOptions): Promise<TrimResult> {
      const { clock, operations } = this.#transport
      nameBytes('topic', topic)
      const exact = await exactRemoteTrim(this, options, clock)
      const time = timeOfTrim(checkTrim(topic, exact))
      const result = await this.#holds.beforeRemoval(topic, () => operations.trim(topic, exact))
      return await trimResultOf(this, topic, time, result)
    }

    async previewRemoval(topic: string, removal: Removal): Promise<RemovalPreview> {
      const { calls, clock } = this.#transport
      calls.assertOpen()
      const checked = checkRemoval(topic, removal)
      const exact = 'before' in checked ? await exactRemoteTrim(this, checked, clock) : checked
      return await this.#holds.beforeRemoval(topic, () =>
        this.#operate('previewRemoval', topic, exact),
      )
    }

    projections(): Promise<ProjectionDescription[]> {
      return this.#operate('projections')
    }

    reportProjection(
      topics: ReadTopics,
      name: string,
      report: ProjectionReport | null,
      options?: ReportOptions,
    ): Promise<void> {
      return this.#operate('reportProjection', topics, name, report, options)
    }

    replayDeadLetters(topic: string, options?: ReplayOptions): Promise<ReplayResult> {
      return this.#operate('replayDeadLetters', topic, options)
    }

    settleDeadLetter(topic: string, id: bigint, action: DeadLetterAction): Promise<boolean> {
      return this.#operate('settleDeadLetter', topic, id, action)
    }

    discardDeadLetters(topic: string, ids: readonly bigint[]): Promise<number> {
      return this.#operate('discardDeadLetters', topic, ids)
    }

    describeConsumer(
      topics: ReadTopics,
      consumer: string,
      options?: DescribeConsumerOptions,
    ): Promise<ConsumerDescription> {
      const call = this.#operate('describeConsumer', topics, consumer, options)
      return withLookUpCheck(this, topics, call, 'lists')
    }

    pauseConsumer(topics: ReadTopics, consumer: string): Promise<void> {
      return this.#holds.after(() => this.#operate('pauseConsumer', topics, consumer))
    }

    resumeConsumer(topics: ReadTopics, consumer: string): Promise<void> {
      return this.#holds.after(() => this.#operate('resumeConsumer', topics, consumer))
    }

    retryNow(
      topics: ReadTopics,
      consumer: string,
      options?: RetryNowOptions,
    ): Promise<RetryNowResult> {
      return this.#holds.after(() => this.#operate('retryNow', topics, consumer, options))
    }

    setHold(topics: ReadTopics, consumer: string, hold: boolean): Promise<boolean> {
      const check = hold ? starCheckOf(this, topics) : undefined
      return afterStarCheck(check, () =>
        this.#holds.after(() => this.#operate('setHold', topics, consumer, hold)),
      )
    }

    async redact(topics: TopicSelector, options: RedactOptions): Promise<RedactResult> {
      const checking = starCheckOf(this, topics, 'prefixes')?.run()
      if (checking) await checking
      this.#transport.calls.assertOpen()
      const exact = exactRedact(topics, options, this.#transport.clock)
      // A server of release 0.14 refuses a period with a misleading message, which this replaces.
      const call = withPeriodRefusal(exact, this.#operate('redact', topics, exact, this))
      return await (exact.dryRun ? call : erasing(this, topics, call))
    }

    async waitForErasure(options?: ErasureOptions): Promise<void> {
      checkErasureOptions(options)
      for (let erasure = { erased: false, upTo: 0n }; !erasure.erased;)
        erasure = await this.#operate('waitForErasure', erasure.upTo, options?.signal)
    }

    async setRetention(topic: string, retention: Retention | null): Promise<void> {
      const checking = retention && starCheckOf(this, topic, 'names')?.run()
      if (checking) await checking
      await this.#operate('setRetention', topic, retention)
      this.#retentions.note(topic, retention)
    }

    async deleteTopic(topic: string, given?: DeleteTopicArgument, array?: unknown): Promise<void> {
      // `topics.map(log.deleteTopic, log)` passes an index and an array, which are no options.
      const options = withoutIndex(topic, given, array)
      // `deleting` accepts a missing topic in a retry, because the earlier attempt may have deleted it.
      const remove = (): Promise<void> =>
        deleting((onRetry) => this.#operate('deleteTopic', topic, options, onRetry))
      const call = options?.ifUnused ? this.#holds.beforeRemoval(topic, remove) : remove()
      await erasing(this, topic, call)
      this.#retentions.note(topic, null)
    }

    history(options?: HistoryOptions): Promise<HistoryResult> {
      return this.#operate('history', options)
    }

    close(): Promise<void> {
      return this.#transport.calls.closeOnce(() => erasing(this, '*', this.#close()))
    }

    [Symbol.asyncDispose](): Promise<void> {
      return this.close()
    }

    async #close(): Promise<void> {
      const transport = this.#transport
      this.#holds.flush()
      this.#owner.starts.close()
      await Promise.all([
        transport.finishAppends(),
        transport.calls.ended(),
        ...[...this.#consumers].map((consumer) => consumer.end(closedError())),
      ])
      transport.disconnect()
    }

    #operate<Name extends keyof Operations>(
      name: Name,
      ...given: Parameters<Operations[Name]>
    ): ReturnType<Operations[Name]> {
      const { calls, operations } = this.#transport
      const call: unknown = calls.isOpen
        ? Reflect.apply(operations[name], undefined, given)
        : Promise.reject(closedError())
      return call as ReturnType<Operations[Name]>
    }
  }
  return Log as unknown as RemoteLogClass<Base, Consumer>
}
