/** What `remote-log.ts` needs of a protocol. `grpc-transport.ts` and `web/http-transport.ts` supply it. */
import type {
  AbortSignalLike,
  BasicLogApi,
  Clock,
  ConsumerOptions,
  DeleteTopicOptions,
  DisposableReader,
  GoetheError,
  LogEvent,
  ReadOptions,
  ReadTopics,
  Receipt,
  RedactOptions,
  RedactResult,
  TopicSelector,
  TopicsOptions,
  TrimResult,
} from '@goethe/core'
import type { AppendPart } from '@goethe/core/internal/append'
import type { OwnTrimOptions } from '@goethe/core/internal/arguments'
import type { ConsumerShell } from '@goethe/core/internal/consumer'
import type { CheckedCursor, CursorTransport } from '@goethe/core/internal/cursor'
import type { CallsInFlight } from './calls-in-flight.js'
import type { OnRetry } from './connection/error-kinds.js'
import type { ReleaseCheck } from './release-check.js'
import type { StartsServer, TimeStarts } from './time-starts.js'

export interface Transport<Consumer extends EndableConsumer> extends StartsServer {
  readonly clock: Clock
  readonly calls: CallsInFlight
  readonly release: ReleaseCheck
  readonly operations: Operations
  append(part: AppendPart, signal: AbortSignalLike | undefined): Promise<Receipt>
  appendAll(parts: readonly AppendPart[], signal: AbortSignalLike | undefined): Promise<Receipt[]>
  /** Throws ArgumentError for wrong arguments. */
  read<Event extends LogEvent>(
    topics: ReadTopics,
    options: ReadOptions,
    starts: TimeStarts,
  ): DisposableReader<Event>
  cursor(cursor: CheckedCursor): CursorTransport
  /** Throws ArgumentError for wrong arguments. */
  consumer(
    starts: TimeStarts,
    topics: ReadTopics,
    consumer: string,
    options: ConsumerOptions | undefined,
    onEnd: () => void,
  ): Consumer
  /** The first step of closing. Resolves when no append waits for a response. */
  finishAppends(): Promise<void>
  /** The last step of closing. */
  disconnect(): void
}

export interface EndableConsumer extends ConsumerShell {
  end(error: GoetheError): Promise<void>
}

/**
 * The requests of the log's operations. Each checks its arguments, and rejects instead of throwing. They do less than
 * the log's methods: a list returns one page, `describe` may lack the earliest and the latest time, and the caller must
 * have turned the relative times of a removal into absolute ones.
 */
export interface Operations extends Pick<
  BasicLogApi,
  | 'scheduled'
  | 'runScheduled'
  | 'seek'
  | 'topics'
  | 'describe'
  | 'histogram'
  | 'cursors'
  | 'previewRemoval'
  | 'projections'
  | 'reportProjection'
  | 'replayDeadLetters'
  | 'settleDeadLetter'
  | 'discardDeadLetters'
  | 'describeConsumer'
  | 'pauseConsumer'
  | 'resumeConsumer'
  | 'retryNow'
  | 'setHold'
  | 'setRetention'
  | 'history'
> {
  /** As `topics`, but as a part of a read: the signal ends it, and `close` does not wait for it. */
  trimmedTopics(options: TopicsOptions, signal: AbortSignalLike): Promise<string[]>
  trim(topic: string, options: OwnTrimOptions): Promise<TrimResult>
  /** Gives the warnings of the response once for each `log`. */
  redact(topics: TopicSelector, options: RedactOptions, log: object): Promise<RedactResult>
  /** Waits a while for the erasure that an earlier response has named, or with 0n for the present one. */
  waitForErasure(upTo: bigint, signal: AbortSignalLike | undefined): Promise<Erasure>
  deleteTopic(
    topic: string,
    options: DeleteTopicOptions | undefined,
    onRetry: OnRetry,
  ): Promise<unknown>
}

interface Erasure {
  readonly erased: boolean
  readonly upTo: bigint
}
