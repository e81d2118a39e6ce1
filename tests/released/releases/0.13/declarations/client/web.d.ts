import { Clock, CursorApi, CommittedEvent, GoetheError, AbortSignalLike, ReadTopics, ConsumerOptions, Delivery, BasicLogApi, Payload, NewEvent, AppendOptions, Receipt, AppendEntry, AppendAllOptions, ScheduleOptions, TopicSelector, ScheduledOptions, WaitingEvent, RunOutcome, EventShape, ReadOptions, DisposableReader, EventOf, PositionInput, SeekOptions, LogEvent, CursorOptions, TopicsOptions, ConsistencyOptions, TopicDescription, HistogramOptions, HistogramBucket, CursorsOptions, CursorDescription, TrimOptions, TrimResult, ProjectionDescription, ProjectionReport, ReportOptions, ReplayOptions, ReplayResult, DeadLetterAction, DescribeConsumerOptions, ConsumerDescription, RetryNowOptions, RetryNowResult, RedactOptions, RedactResult, ErasureOptions, Retention, DeleteTopicArgument, HistoryOptions, HistoryResult } from "@goethe/core";
export { AbortSignalLike, AppendAllOptions, AppendConditions, AppendEntry, AppendOptions, ArgumentError, CloseConsumerOptions, CommittedEvent, ConflictingEvents, Consistency, ConsumerApi, ConsumerBacklog, ConsumerDescription, ConsumerLimit, ConsumerLimitEach, ConsumerOptions, CursorApi, CursorDescription, CursorOptions, CursorPosition, CursorReadOptions, CursorStart, DeadLetterAction, DeadLetterOrigin, DelayedEvent, DeleteTopicArgument, DeleteTopicOptions, Delivery, DescribeConsumerOptions, DisposableReader, Durability, ErasureOptions, EventJson, EventLogApi, EventObject, EventOf, EventPlace, EventQuery, EventQueryItem, EventReader, EventReference, EventShape, Expectation, FailedEvent, GoetheError, GoetheErrorCode, GoetheErrorDetails, HistogramBucket, HistogramOptions, HistoryOptions, HistoryResult, IdInput, IdempotencyOptions, IdleOptions, Interval, LimitDescription, LimitEachDescription, LogEvent, NackOptions, NewEvent, Occurrence, Payload, PermanentError, Position, PositionInput, PostponeOptions, ProjectionDescription, ProjectionError, ProjectionReport, ProjectionState, ReadOptions, ReadTopics, Receipt, Recurrence, RedactOptions, RedactResult, ReplayOptions, ReplayResult, ReportOptions, Retention, RetryApi, RetryNowOptions, RetryNowResult, RunOptions, RunOutcome, RunningEvent, ScheduleEntry, ScheduleOptions, ScheduledOptions, SchemaIssue, SeekOptions, TemporalTime, TimeInput, TopicDescription, TopicSelector, TopicsOptions, TrimOptions, TrimResult, UnscheduleEntry, WaitingEvent, WarningCode, isGoetheError, silenceWarnings } from "@goethe/core";
import { ConsumerShell } from "@goethe/core/contract";
interface TlsOptions {
    ca?: string | Uint8Array | undefined;
    cert?: string | Uint8Array | undefined;
    key?: string | Uint8Array | undefined;
    serverName?: string | undefined;
}
interface ConnectOptions {
    token?: string | (() => string | Promise<string>) | undefined;
    tls?: boolean | TlsOptions | undefined;
    deadlineMs?: number | undefined;
    connectTimeoutMs?: number | undefined;
    pingTimeoutMs?: number | undefined;
    idempotent?: boolean | undefined;
    inFlightBytesMax?: number | undefined;
    messageBytesMax?: number | undefined;
    streamCalls?: boolean | undefined;
    clock?: Clock | undefined;
    random?: (() => number) | undefined;
}
interface CommonOptions {
    token: ConnectOptions["token"];
    deadlineMs: number;
    connectTimeoutMs: number;
    awaitsServer: boolean;
    idempotent: boolean;
    clock: Clock;
    nowMs: () => number;
    random: () => number;
}
interface WebConnectOptions extends Pick<ConnectOptions, "token" | "deadlineMs" | "connectTimeoutMs" | "idempotent" | "clock" | "random"> {
    fetch?: typeof fetch | undefined;
    liveRequestsMax?: number | undefined;
}
interface CheckedWebOptions extends CommonOptions {
    fetch: typeof fetch;
    liveRequestsMax: number;
}
interface RemoteCursor extends CursorApi {
    commit(event: CommittedEvent, ...rest: unknown[]): Promise<void>;
}
declare class AppendGate {
    #private;
    get closed(): boolean;
    onOpen(callback: () => void): void;
    delayAppends(): () => void;
}
type OnRetry = (failure: GoetheError) => void;
interface LiveTurn {
    moved(): void;
    end(): void;
}
interface Host {
    readonly options: CheckedWebOptions;
    onEnd(signal: AbortSignalLike | undefined, callback: (error: Error) => void): () => void;
}
declare class LiveTurns {
    #private;
    constructor(host: Host);
    take(giveWay: () => void, signal: AbortSignalLike | undefined): Promise<LiveTurn>;
}
type Query = Readonly<Record<string, string | number | bigint | boolean | readonly string[] | undefined>>;
interface WebRequest {
    readonly method?: "GET" | "POST" | "PUT" | "DELETE";
    readonly path: string;
    readonly query?: Query;
    readonly body?: string | Uint8Array<ArrayBuffer> | undefined;
    readonly accept?: string;
    readonly onRetry?: OnRetry;
}
interface Patience {
    readonly deadline: number;
    readonly signal: AbortSignalLike | undefined;
    readonly waitMs?: number;
    readonly onLate?: () => void;
    readonly onAnswer?: (sentMs: number) => void;
}
interface Exchange {
    readonly response: Response;
    readonly keep: () => void;
    readonly watch: () => void;
    readonly end: () => void;
    readonly release: () => void;
    readonly ended: Promise<never>;
    readonly failure: (cause: unknown) => GoetheError;
}
declare class Requests {
    #private;
    readonly options: CheckedWebOptions;
    readonly gate: AppendGate;
    readonly turns: LiveTurns;
    everAnswered: boolean;
    constructor(urls: readonly string[], options: CheckedWebOptions);
    get url(): string;
    close(): void;
    deadline(): number;
    call<Answer>(request: WebRequest, signal?: AbortSignalLike, deadline?: number, each?: Partial<Patience>): Promise<Answer>;
    notify(request: WebRequest, signal: AbortSignalLike): void;
    insist<Answer>(request: WebRequest, waitMs?: number, signal?: AbortSignalLike): Promise<Answer>;
    answer<Answer>(request: WebRequest, patience: Patience): Promise<Answer>;
    open(request: WebRequest, patience: Patience): Promise<Exchange>;
    mayRepeat(failure: GoetheError, failures: number, patience: Patience): Promise<boolean>;
    pause(delayMs: number, signal: AbortSignalLike | undefined): Promise<void>;
    onEnd(signal: AbortSignalLike | undefined, callback: (error: Error) => void): () => void;
    throwIfClosedOrAborted(signal?: AbortSignalLike): void;
}
declare class WebConsumer extends ConsumerShell {
    #private;
    constructor(requests: Requests, topics: ReadTopics, consumer: string, options: ConsumerOptions | undefined, onEnd: () => void);
    end(error: Error): Promise<void>;
    protected closeNow(): Promise<void>;
    protected stopAsking(): void;
    protected waitUntilIdle(waitForRetries: boolean, signal: AbortSignalLike | undefined): Promise<void>;
    protected nextDelivery(): Promise<IteratorResult<Delivery, undefined>>;
}
type WebLogApi = BasicLogApi;
declare class WebClient implements WebLogApi {
    #private;
    constructor(urls: readonly string[], options: CheckedWebOptions);
    append(topic: string, payloads: Payload | NewEvent | readonly (Payload | NewEvent)[], options?: AppendOptions): Promise<Receipt>;
    appendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): Promise<Receipt[]>;
    schedule(topic: string, event: Payload | NewEvent, options: ScheduleOptions): Promise<void>;
    unschedule(topic: string, key: string): Promise<void>;
    scheduled(topics: TopicSelector, options?: ScheduledOptions): Promise<WaitingEvent[]>;
    runScheduled(topic: string, position: string): Promise<RunOutcome>;
    read<Shape extends EventShape = never>(topics: ReadTopics, options?: ReadOptions): DisposableReader<EventOf<Shape>>;
    seek(topics: ReadTopics, position: PositionInput, options?: SeekOptions): Promise<LogEvent | undefined>;
    cursor(topics: ReadTopics, consumer: string, options?: CursorOptions): RemoteCursor;
    consumer(topics: ReadTopics, consumer: string, options?: ConsumerOptions): WebConsumer;
    topics(options?: TopicsOptions): Promise<string[]>;
    describe(topic: string, options?: ConsistencyOptions): Promise<TopicDescription>;
    histogram(topics: TopicSelector, options?: HistogramOptions): Promise<HistogramBucket[]>;
    cursors(options?: CursorsOptions): Promise<CursorDescription[]>;
    trim(topic: string, options: TrimOptions): Promise<TrimResult>;
    projections(): Promise<ProjectionDescription[]>;
    reportProjection(topics: ReadTopics, name: string, report: ProjectionReport | null, options?: ReportOptions): Promise<void>;
    replayDeadLetters(topic: string, options?: ReplayOptions): Promise<ReplayResult>;
    settleDeadLetter(topic: string, id: bigint, action: DeadLetterAction): Promise<boolean>;
    describeConsumer(topics: ReadTopics, consumer: string, options?: DescribeConsumerOptions): Promise<ConsumerDescription>;
    pauseConsumer(topics: ReadTopics, consumer: string): Promise<void>;
    resumeConsumer(topics: ReadTopics, consumer: string): Promise<void>;
    retryNow(topics: ReadTopics, consumer: string, options?: RetryNowOptions): Promise<RetryNowResult>;
    setHold(topics: ReadTopics, consumer: string, hold: boolean): Promise<boolean>;
    redact(topics: TopicSelector, options: RedactOptions): Promise<RedactResult>;
    waitForErasure(options?: ErasureOptions): Promise<void>;
    setRetention(topic: string, retention: Retention | null): Promise<void>;
    deleteTopic(topic: string, options?: DeleteTopicArgument): Promise<void>;
    history(options?: HistoryOptions): Promise<HistoryResult>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
declare function connect(urls: string | readonly string[], options?: WebConnectOptions): WebClient;
export { WebClient, WebConsumer, connect };
export type { WebConnectOptions, RemoteCursor as WebCursor, WebLogApi };
