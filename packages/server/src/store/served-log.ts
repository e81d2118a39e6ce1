import type {
  ConsumerApi,
  ConsumerOptions,
  CursorApi,
  CursorDescription,
  CursorOptions,
  DeadLetterAction,
  EventLogApi,
  EventOf,
  DisposableReader,
  EventReference,
  EventShape,
  LogBucket,
  LogEvent,
  LogStatus,
  OwnCursorsOptions,
  OwnDelivery,
  OwnErasureOptions,
  OwnReplayOptions,
  Position,
  ReadOptions,
  ReadTopics,
  ReplayResult,
} from '@goethe/core'
import type { Attendance } from '@goethe/core/internal/level'
import type { AnyRange } from '@goethe/core/internal/read'

/**
 * The log as the services use it: the API, and methods that only an embedded log has. The
 * implementation that a service gets decides what its caller may do.
 */
export interface ServedLog extends EventLogApi {
  readonly id: string
  /** A log that is restricted to the rights of a caller lacks this. */
  readonly bucket?: LogBucket | undefined
  status(): LogStatus
  /** Like `EventLog.confirm`; linearizable reads wait for it. */
  confirm(): Promise<void>
  read<Shape extends EventShape = never>(
    topics: ReadTopics,
    options?: ReadOptions,
  ): BlockReader<EventOf<Shape>>
  cursor(topics: ReadTopics, consumer: string, options?: ServedCursorOptions): ServedCursor
  consumer(topics: ReadTopics, consumer: string, options?: ConsumerOptions): ServedConsumer
  cursors(options?: OwnCursorsOptions): Promise<CursorDescription[]>
  waitForErasure(options?: OwnErasureOptions): Promise<void>
  replayDeadLetters(topic: string, options?: OwnReplayOptions): Promise<ReplayResult>
  settleDeadLetter(
    topic: string,
    id: bigint,
    action: DeadLetterAction,
    within?: OwnReplayOptions['within'],
  ): Promise<boolean>
  discardDeadLetters(
    topic: string,
    ids: readonly bigint[],
    within?: OwnReplayOptions['within'],
  ): Promise<number>
}

/** A reader that can also return the stored blocks unchanged. */
export interface BlockReader<Event = LogEvent> extends DisposableReader<Event> {
  /** @internal The ranges of a log in PostgreSQL may have no block. */
  blocks(): AsyncIterableIterator<AnyRange[]>
  /** @internal Set when `blocks` ends: true if a concurrent trim may have left a gap in its result. */
  readonly hasTornBlocks?: boolean
}

export interface ServedCursorOptions extends CursorOptions {
  /** Continues a session that `begin`, `commit` or `seek` returned before. */
  session?: number | undefined
  /** The last point of the read whose events the client commits. */
  point?: string | undefined
}

/** A cursor whose owner is a client, identified by its session. */
export interface ServedCursor extends CursorApi {
  /** The session in which this object owns the cursor; undefined until it takes the cursor over. */
  readonly session: number | undefined
  /**
   * Takes over the cursor, as reading does; resolves with the event after which reading continues.
   */
  begin(from?: Position): Promise<EventReference>
  /** Whether the cursor has no position, although its name has one in other topics that overlap with its own. */
  startsAnew?(): Promise<boolean>
  /** The id of the last unhandled event that a trim has removed, or 0n. */
  missedTo(): Promise<bigint>
  /** Moves the cursor, unless somebody has used it. */
  saveStart?(from: Position): Promise<void>
}

/** A consumer that can also release deliveries that the program never received. */
export interface ServedConsumer extends ConsumerApi {
  [Symbol.asyncIterator](): AsyncIterableIterator<OwnDelivery>
  /**
   * Waits for the next delivery and returns it with all others that are available at once; returns
   * none if the consumer is closed.
   */
  take(countMax: number): Promise<OwnDelivery[]>
  /**
   * Like `take`, for deliveries that the program receives later; `send` and `begin` record when it
   * does.
   */
  reserve(countMax: number): Promise<OwnDelivery[]>
  /**
   * With `orderBy` or a limit: says that the program is connected, and for which values of that option it still runs
   * handlers.
   */
  attend?(attendance: Attendance): void
  /** Says that the instance is about to close because the server stops, so that its program will return. */
  interrupt?(): void
}
