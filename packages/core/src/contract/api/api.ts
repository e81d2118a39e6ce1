import type {
  AppendAllOptions,
  AppendEntry,
  AppendOptions,
  NewEvent,
  Payload,
  Receipt,
  ScheduleOptions,
} from './append-api.js'
import type {
  ConsumerApi,
  ConsumerDescription,
  ConsumerOptions,
  DescribeConsumerOptions,
} from './consumer-api.js'
import type { CursorApi, CursorDescription, CursorOptions, CursorsOptions } from './cursor-api.js'
import type { DeadLetterAction, ReplayOptions, ReplayResult } from './dead-letter-api.js'
import type { HistoryOptions, HistoryResult } from './history-api.js'
import type { LogEvent } from './log-event.js'
import type {
  ConsistencyOptions,
  EventOf,
  DisposableReader,
  EventShape,
  PositionInput,
  ReadOptions,
  ReadTopics,
  SeekOptions,
  TopicSelector,
} from './read-api.js'
import type { RetryApi } from './retry-api.js'
import type { RunOutcome, ScheduledOptions } from './schedule-api.js'
import type {
  DeleteTopicArgument,
  HistogramBucket,
  HistogramOptions,
  Retention,
  TopicDescription,
  TopicsOptions,
  TrimOptions,
  TrimResult,
} from './topic-api.js'
import type {
  ByteSink,
  ErasureOptions,
  ExportOptions,
  ImportOptions,
  RedactOptions,
  RedactResult,
  TransferResult,
  VerifyOptions,
  VerifyStep,
} from './upkeep-api.js'
import type { WaitingEvent } from './waiting-event.js'
import type { ProjectionDescription, ProjectionReport, ReportOptions } from './projection-api.js'
import type { Removal, RemovalPreview } from './preview-api.js'

/**
 * The contract of an event log, embedded in this process or behind a server. Ids are `bigint` (UNIX
 * nanoseconds, unique and ascending in the whole log); sequences are numbers (1, 2, 3 … without
 * gaps, per topic).
 *
 * All methods may be called concurrently. Wrong arguments throw ArgumentError (async methods reject
 * with it); every other failure is a GoetheError with a `code`.
 */
export interface EventLogApi extends RetryApi {
  /**
   * Appends one event or several atomically; they get consecutive ids and sequences. An event is text, bytes, or
   * an object such as `{ type, data, tags }`. The first append creates the topic.
   *
   * Resolves once the events are stored with the log's durability and readers can see them. The log copies a
   * single event's bytes immediately. If you pass several events, do not change their bytes until the call
   * resolves. Many appends may be in flight; appends to one topic keep their call order. While more than
   * `queueBytesMax` bytes are queued, `append` waits (backpressure).
   *
   * @example
   * const receipt = await log.append('orders', {
   *   type: 'OrderPlaced',
   *   data: { book: 'Faust' },
   *   tags: ['order:17'],
   * })
   * console.log(receipt.count) //=> 1
   *
   * @throws GOETHE_CONFLICT if `expect`, `unless`, `idempotencyKey` or the `key` of an event conflicts.
   * @throws ArgumentError, GOETHE_EVENT_TOO_LARGE, GOETHE_PRODUCER_SEQUENCE or GOETHE_TIME_IN_FUTURE for invalid
   *   input.
   * @throws GOETHE_ABORTED or GOETHE_CLOSED if your program ended the call.
   * @throws GOETHE_READ_ONLY, GOETHE_IMPORT_INCOMPLETE, GOETHE_WRITE_FAILED or GOETHE_CORRUPT if the log is not
   *   writable.
   * @throws GOETHE_FORBIDDEN, GOETHE_NOT_LEADER or GOETHE_UNAVAILABLE if a server appended nothing.
   * @throws GOETHE_DEADLINE or GOETHE_OUTCOME_UNKNOWN if a server may have appended the events.
   * @see {@link AppendOptions}, {@link EventLogApi.appendAll}
   * @see `goethe/docs/2-build/events.md#append-publish`
   */
  append(
    topic: string,
    payloads: Payload | NewEvent | readonly (Payload | NewEvent)[],
    options?: AppendOptions,
  ): Promise<Receipt>
  /**
   * Appends to several topics in one atomic write, and only if every expectation is met. Each expectation is
   * compared with its topic as it was before this call, even if several entries name the same topic. The events
   * and the receipts come in the order of the entries.
   *
   * @example
   * const receipts = await log.appendAll([
   *   { topic: 'orders', payloads: { type: 'OrderPaid', data: { order: 17 } } },
   *   { topic: 'mails', payloads: { type: 'InvoiceDue', data: { order: 17 } } },
   * ])
   * console.log(receipts.length) //=> 2
   *
   * @throws The errors of `append`.
   * @see {@link AppendEntry}, {@link EventLogApi.append}
   * @see `goethe/docs/2-build/events.md#append-publish`
   */
  appendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): Promise<Receipt[]>
  /**
   * Schedules an event. The log appends it exactly once, never early, and after the events with an earlier time.
   * Resolves once it is stored. It can have at most 256 KiB, including its tags, metadata and condition.
   *
   * @example
   * const reminder = { type: 'PaymentDue', data: { order: 17 } }
   * // With a directory, this keeps the process alive until you close the log.
   * await log.schedule('mails', reminder, { key: 'remind-17', delayMs: 3_600_000 })
   *
   * @throws The errors of `append`.
   * @see {@link ScheduleOptions}, {@link EventLogApi.unschedule}
   * @see `goethe/docs/2-build/schedule.md`
   */
  schedule(topic: string, event: Payload | NewEvent, options: ScheduleOptions): Promise<void>
  /**
   * Removes the scheduled event with this key, if there is one. Once this resolves, the log has either appended
   * the event already, or never will. Rejects as `append` does.
   */
  unschedule(topic: string, key: string): Promise<void>
  /**
   * Lists the scheduled events of one topic or of several, in the order of their times. With `limit`, it lists one
   * page, and an empty page is the end.
   */
  scheduled(topics: TopicSelector, options?: ScheduledOptions): Promise<WaitingEvent[]>
  /**
   * Appends the scheduled event with this `position` now instead of at its time, if its `unless` allows that. A
   * recurring event then waits for the following occurrence, at another position. So a repeated call does nothing.
   */
  runScheduled(topic: string, position: string): Promise<RunOutcome>
  /**
   * Reads one topic, or several: a list, those with a prefix, or all, including topics that are created later. Events
   * come in log order, and those of a period in time order. The reader is lazy, and each iteration starts over. A nonexistent topic has no events.
   * If its name ends with '*', the reader rejects with GOETHE_TOPIC_NOT_FOUND, unless you pass the name in a list.
   *
   * @example
   * // Read the orders of the last hour.
   * for await (const event of log.read('orders', { since: '-1h' })) {
   *   console.log(event.sequence, event.type, event.data)
   * }
   *
   * // To continue a period, repeat its options, and name the last event or its token.
   * const may = { since: '2019-05', until: '2019-06', limit: 100 }
   * const last = (await log.read('orders', may).toArray()).at(-1)
   * const token = last && `${last.id}@${last.time.toISOString()}`
   * if (token) console.log(await log.read('orders', { ...may, from: { after: token } }).toArray())
   *
   * @throws GOETHE_CORRUPT, GOETHE_CLOSED or GOETHE_ABORTED during iteration.
   * @see {@link ReadOptions}, {@link EventLogApi.cursor}
   * @see `goethe/docs/2-build/events.md#read-filter-and-paginate`
   */
  read<Shape extends EventShape = never>(
    topics: ReadTopics,
    options?: ReadOptions,
  ): DisposableReader<EventOf<Shape>>
  /**
   * Finds one event near a position: by default the first one at or after it; see the option `nearest`. Resolves
   * to undefined if there is none. A time goes by `event.time`. 'latest' finds the event with the latest time, and
   * 'end' the one that has arrived last. The call takes the same topics and `match` as `read`.
   *
   * @example
   * const firstSinceMay = await log.seek('orders', '2019-05-01')
   * const latest = await log.seek('orders', 'latest')
   * console.log(firstSinceMay?.time, latest?.time)
   *
   * @throws GOETHE_CORRUPT, GOETHE_READ_FAILED or GOETHE_CLOSED.
   * @see {@link SeekOptions}
   * @see `goethe/docs/2-build/events.md#seek-an-event-by-timestamp`
   */
  seek(
    topics: ReadTopics,
    position: PositionInput | 'latest',
    options?: SeekOptions,
  ): Promise<LogEvent | undefined>
  /**
   * Returns the cursor named `consumer`: a stored position, from which one reader resumes where it stopped. It
   * takes the same topics as `read`. Neither the topics nor the cursor need to exist.
   *
   * @example
   * const cursor = log.cursor('orders', 'billing')
   * for await (const event of cursor.read()) {
   *   console.log(event.data) // Do the work first. A crash can repeat it.
   *   await cursor.commit(event)
   * }
   *
   * @see {@link CursorApi}, {@link EventLogApi.consumer}
   * @see `goethe/docs/2-build/cursors.md`
   */
  cursor(topics: ReadTopics, consumer: string, options?: CursorOptions): CursorApi
  /**
   * Returns a new worker of the named consumer. It takes the same topics as `read`. All workers with the
   * same name and topics share the events. Call `run`, or iterate over the worker, to get them.
   *
   * @example
   * const worker = log.consumer('orders', 'mailer')
   * process.once('SIGTERM', () => void worker.close({ timeoutMs: 20_000 }))
   * // An event can arrive twice, so make the handler idempotent.
   * // With an unshared directory, Node.js exits once it has nothing else to wait for.
   * await worker.run((event) => console.log(event.data))
   * await log.close()
   *
   * @see {@link ConsumerOptions}, {@link ConsumerApi.run}
   * @see `goethe/docs/2-build/consumers.md`
   */
  consumer(topics: ReadTopics, consumer: string, options?: ConsumerOptions): ConsumerApi
  /**
   * Redelivers the dead letters of a topic, or in a dead-letter topic, each only to the consumer that failed on it. Their attempts
   * start again from 1. Each dead letter is replayed once, however often you call this. If the event fails again,
   * or no worker's query matches it, it becomes a new dead letter. See also `ReplayResult.refused`. Rejects with
   * GOETHE_LIMIT if a consumer has too many unhandled replays, and as `trim` does.
   */
  replayDeadLetters(topic: string, options?: ReplayOptions): Promise<ReplayResult>
  /**
   * Retries or discards the dead letter with this id. `topic` is as in `replayDeadLetters`. It no longer counts as failed, and
   * replays skip it. Resolves with false if it was settled before, or if there is no such dead letter. Rejects
   * with GOETHE_CONFLICT if no worker could receive the retry, and as `replayDeadLetters` does.
   */
  settleDeadLetter(topic: string, id: bigint, action: DeadLetterAction): Promise<boolean>
  /**
   * Discards up to 1,000 dead letters, as `settleDeadLetter` does with one. Resolves with the number of those that were
   * not settled before. If a server forbids some of them, it discards the others before it rejects.
   */
  discardDeadLetters(topic: string, ids: readonly bigint[]): Promise<number>
  /**
   * Counts the workers of a consumer, and lists its running and retrying events. In a cluster, the leader
   * responds.
   */
  describeConsumer(
    topics: ReadTopics,
    consumer: string,
    options?: DescribeConsumerOptions,
  ): Promise<ConsumerDescription>
  /**
   * Stops the deliveries to all workers of a consumer until `resumeConsumer`. Running handlers finish. The pause is
   * stored, so it survives restarts. Idempotent. Rejects with ArgumentError if there is no such consumer.
   */
  pauseConsumer(topics: ReadTopics, consumer: string): Promise<void>
  /** Resumes a paused consumer. Idempotent. Rejects as `pauseConsumer` does. */
  resumeConsumer(topics: ReadTopics, consumer: string): Promise<void>
  /**
   * Sets a hold without bounds for a consumer or a cursor, or releases any hold; see `ConsumerOptions.hold`. The call keeps the position,
   * and interrupts no worker. A consumer that has never run holds all events. Idempotent. Resolves with false if
   * `hold` is false and there is no such consumer.
   */
  setHold(topics: ReadTopics, consumer: string, hold: boolean): Promise<boolean>
  /**
   * Lists topic names in byte order: all of them, or one page with `limit`. A `TOPIC/dead-letters` needs `deadLetters: true`.
   *
   * @example
   * for (const topic of await log.topics({ prefix: 'order' })) console.log(topic)
   *
   * @see {@link TopicsOptions}, {@link EventLogApi.describe}
   * @see `goethe/docs/2-build/events.md#list-all-topics`
   */
  topics(options?: TopicsOptions): Promise<string[]>
  /**
   * Describes a topic.
   *
   * @example
   * const { count, earliestTime, latestTime } = await log.describe('orders')
   * console.log(count, 'events from', earliestTime, 'to', latestTime)
   *
   * @throws GOETHE_TOPIC_NOT_FOUND if nothing was ever appended to it, or it was deleted.
   * @see {@link TopicDescription}
   * @see `goethe/docs/2-build/events.md`
   */
  describe(topic: string, options?: ConsistencyOptions): Promise<TopicDescription>
  /**
   * Counts events and payload bytes per time bucket, from the time index. Buckets are in time order. A nonexistent
   * topic has none.
   *
   * @example
   * const days = await log.histogram('orders', { since: '-7d', interval: '1d' })
   * for (const { start, count } of days) console.log(start, count)
   *
   * @see {@link HistogramOptions}
   * @see `goethe/docs/2-build/events.md#the-time-index`
   */
  histogram(topics: TopicSelector, options?: HistogramOptions): Promise<HistogramBucket[]>
  /**
   * Lists the cursors of all topics, or of one, sorted by topic and then by name. With `limit`, it lists one page.
   *
   * @example
   * for (const { topic, consumer, lag } of await log.cursors()) console.log(topic, consumer, lag)
   *
   * @see {@link CursorDescription}
   * @see `goethe/docs/2-build/cursors.md#list-all-cursors-and-consumers`
   */
  cursors(options?: CursorsOptions): Promise<CursorDescription[]>
  /** Lists the projections that have reported, in the order of their names, with their lag. */
  projections(): Promise<ProjectionDescription[]>
  /**
   * Stores the state of a projection; null removes it from the list. `Projection` calls this automatically. Its
   * topics and its name identify a projection. For a minute after a report, the log ignores reports of lower
   * versions. A power failure may undo the last report. The list has at most 1,000 projections. When it is full,
   * the log evicts a projection from the topics with the most projections. If the new projection reads those same
   * topics, the call rejects with GOETHE_LIMIT. It also rejects as `append` does if the log is not writable.
   */
  reportProjection(
    topics: ReadTopics,
    name: string,
    report: ProjectionReport | null,
    options?: ReportOptions,
  ): Promise<void>
  /**
   * Removes a topic's events before an id, a sequence, or its first event that is not older than a time. It leaves events that the hold of a consumer, a
   * projection or a cursor keeps, and unhandled replays of dead letters. A trim that ends among damaged events stops
   * before them, as `throughSequence` shows. Readers continue with the remaining events. Finished dead letters go with their
   * events, and a trim by time also removes the open ones whose hold has ended. The result leaves them out.
   *
   * @example
   * // Permanently remove the events that are older than 30 days.
   * // Write an age as text, because a number means a sequence.
   * const { count } = await log.trim('page-views', { before: '-30d' })
   * console.log(count, 'events removed')
   *
   * @throws ArgumentError for a sequence beyond the next one, or a time that is more than a minute ahead.
   * @throws GOETHE_TOPIC_NOT_FOUND if the topic does not exist.
   * @throws The errors of `append` if the log is not writable.
   * @see {@link EventLogApi.setRetention}
   * @see `goethe/docs/2-build/retention.md#trim-old-events`
   */
  trim(topic: string, options: TrimOptions): Promise<TrimResult>
  /**
   * Tells what a trim or a retention would remove now, and changes nothing.
   *
   * @example
   * const { count, latestTime } = await log.previewRemoval('page-views', { before: '-30d' })
   * console.log(count, 'events would go, up to', latestTime)
   *
   * @throws The errors of `trim` for a wrong position or a missing topic.
   * @throws ArgumentError for a server of release 0.14, and GOETHE_FORMAT for its schema in PostgreSQL.
   * @see {@link EventLogApi.trim}, {@link EventLogApi.setRetention}
   */
  previewRemoval(topic: string, removal: Removal): Promise<RemovalPreview>
  /**
   * Replaces the payload, the tags and the metadata of events with a marker that says when and why: the event then
   * has an empty payload, and `metadata.redacted` is `{ at, reason }`. Ids, sequences, times and types stay. The dead
   * letters of these events are redacted too, in all topics. Scheduled events that match are removed, unless you pass
   * `since` or `until`. Such a period selects a dead letter by the time of its event. Conditions
   * no longer find an event by its tags, except for those of `keepTags`. The log erases the old bytes from its
   * files in the background (see `waitForErasure`); earlier backups still have them. Rejects as `append` does if
   * the log is not writable.
   */
  redact(topics: TopicSelector, options: RedactOptions): Promise<RedactResult>
  /**
   * Resolves when the data that earlier redactions, deletions, trims and retention have removed is gone from the log's files.
   * In a cluster, it waits for all members. It has no deadline: an open export delays it, and so does a member
   * that is down. Rejects with GOETHE_ABORTED, GOETHE_CORRUPT and GOETHE_WRITE_FAILED; the log then keeps trying.
   */
  waitForErasure(options?: ErasureOptions): Promise<void>
  /**
   * Replaces a topic's retention; null keeps all events. The log enforces retention periodically, by default every
   * minute. A topic without events gets the retention with its first event. For a `TOPIC/dead-letters`, null is stored
   * as the largest `count`, so that it stops following its topic. That topic's `ageMs` and `bytes` make it follow again.
   *
   * @example
   * // Permanently remove events once they are 30 days old.
   * // On PostgreSQL, a short-lived process must also call `appendDue`.
   * await log.setRetention('page-views', { ageMs: 30 * 24 * 3_600_000 })
   *
   * @throws The errors of `append` if the log is not writable.
   * @see {@link Retention}, {@link EventLogApi.trim}
   * @see `goethe/docs/2-build/retention.md#set-a-retention`
   */
  setRetention(topic: string, retention: Retention | null): Promise<void>
  /**
   * Deletes a topic with its events, scheduled events, cursors, producers and settings. Cursors over several
   * topics stay. The next append creates a new topic that starts with sequence 1.
   *
   * The log empties `TOPIC/dead-letters`, redacts the dead letters in other topics, and erases the old bytes as after `redact`.
   *
   * @example
   * const { lastId } = await log.append('scratch', 'a test')
   * // You cannot undo this. With `lastId`, the topic stays if it has got another event.
   * await log.deleteTopic('scratch', { lastId })
   *
   * @throws GOETHE_CONFLICT if a condition is not met, and while the topic has unhandled replays of dead letters.
   * @throws The errors of `trim`.
   * @see {@link DeleteTopicOptions}, {@link EventLogApi.trim}
   * @see `goethe/docs/2-build/retention.md#delete-a-topic`
   */
  deleteTopic(topic: string, options?: DeleteTopicArgument): Promise<void>
  /**
   * Returns the current point of the log's history, and tells whether that history includes an earlier point. It
   * does not if the log was restored to a time before that point, or was copied before it. All points survive a
   * restart and a failover. The call writes nothing.
   */
  history(options?: HistoryOptions): Promise<HistoryResult>
  /**
   * Checks everything that is stored: checksums, order, sequences, commits, indexes, cursors. Yields its
   * progress and each problem that it finds, and continues after a problem.
   */
  verify(options?: VerifyOptions): AsyncIterableIterator<VerifyStep>
  /**
   * Writes the log as one checksummed stream. With `after`, the export leaves out the events up to
   * that id but still has the complete state of topics, consumers and producers. The export shows
   * the log at one moment, unless the log is read-only on a store without snapshots. Rejects with
   * GOETHE_CORRUPT, GOETHE_DIVERGED, GOETHE_IMPORT_INCOMPLETE, GOETHE_ABORTED, and with the errors of the sink.
   */
  exportTo(sink: ByteSink, options?: ExportOptions): Promise<TransferResult>
  /**
   * Restores an export into an empty log and keeps its ids. For a day, retention ignores the age of the export. After an interruption, call it with the same export
   * again; until the import is complete, all other writes reject with GOETHE_IMPORT_INCOMPLETE. Later exports of
   * the same log can follow: after each one this log equals the exported log, so the import also removes topics
   * and consumers that were deleted there. `lackingTopics` lists the topics whose events it cannot restore. An
   * export that is older than the log changes nothing. Rejects with GOETHE_NOT_EMPTY if the log has its own
   * events, scheduled events or cursor commits, if the export is from another history, or if it has events that
   * the log has lost; also with GOETHE_CORRUPT, GOETHE_FORMAT, GOETHE_ABORTED.
   */
  importFrom(source: AsyncIterable<Uint8Array>, options?: ImportOptions): Promise<TransferResult>
  /**
   * Finishes the writes in flight, and ends readers and consumers with GOETHE_CLOSED. All later calls reject with
   * it too. Idempotent.
   *
   * @example
   * try {
   *   await log.append('orders', { data: { book: 'Faust' } })
   * } finally {
   *   await log.close() // Close the log when your program ends.
   * }
   *
   * @see `goethe/docs/2-build/opening.md`
   */
  close(): Promise<void>
  /** Calls `close()`. */
  [Symbol.asyncDispose](): Promise<void>
}

/** The methods of every log, including the web client: all except export, import and verification. */
export type BasicLogApi = Omit<EventLogApi, 'verify' | 'exportTo' | 'importFrom'>
