import { GoetheError, AbortSignalLike, ReadTopics, ConsumerOptions, Delivery, CursorApi, CommittedEvent, EventLogApi, Payload, NewEvent, AppendOptions, Receipt, AppendEntry, AppendAllOptions, ScheduleOptions, TopicSelector, ScheduledOptions, WaitingEvent, RunOutcome, EventShape, ReadOptions, DisposableReader, EventOf, PositionInput, SeekOptions, LogEvent, CursorOptions, TopicsOptions, ConsistencyOptions, TopicDescription, HistogramOptions, HistogramBucket, CursorsOptions, CursorDescription, TrimOptions, TrimResult, ProjectionDescription, ProjectionReport, ReportOptions, ReplayOptions, ReplayResult, DeadLetterAction, DescribeConsumerOptions, ConsumerDescription, RetryNowOptions, RetryNowResult, RedactOptions, RedactResult, ErasureOptions, Retention, DeleteTopicArgument, HistoryOptions, HistoryResult, VerifyOptions, VerifyStep, ByteSink, ExportOptions, TransferResult, ImportOptions } from "@goethe/core";
export { AbortSignalLike, AppendAllOptions, AppendConditions, AppendEntry, AppendOptions, ArgumentError, Batch, BatchHandler, BatchOptions, CloseConsumerOptions, CommittedEvent, ConflictingEvents, Consistency, ConsumerApi, ConsumerBacklog, ConsumerDescription, ConsumerLimit, ConsumerLimitEach, ConsumerOptions, CursorApi, CursorDescription, CursorOptions, CursorPosition, CursorReadOptions, CursorStart, DeadLetterAction, DeadLetterOrigin, DecideOptions, DecideResult, Decision, DelayedEvent, DeleteTopicArgument, DeleteTopicOptions, Delivery, DescribeConsumerOptions, DisposableReader, Durability, ErasureOptions, EventJson, EventLogApi, EventObject, EventOf, EventPlace, EventQuery, EventQueryItem, EventReader, EventReference, EventShape, Expectation, ExpireOptions, ExpireResult, FailedEvent, FoldOptions, FoldResult, GoetheError, GoetheErrorCode, GoetheErrorDetails, HistogramBucket, HistogramOptions, HistoryOptions, HistoryResult, IdInput, IdempotencyOptions, IdleOptions, Interval, LimitDescription, LimitEachDescription, LogEvent, NackOptions, NewEvent, Occurrence, Payload, PermanentError, Position, PositionInput, PostponeOptions, ProjectionDescription, ProjectionError, ProjectionReport, ProjectionState, ReadOptions, ReadTopics, Receipt, Recurrence, RedactOptions, RedactResult, ReplayOptions, ReplayResult, ReportOptions, Retention, RetryApi, RetryNowOptions, RetryNowResult, RunOptions, RunOutcome, RunningEvent, ScheduleEntry, ScheduleOptions, ScheduledOptions, SchemaIssue, SeekOptions, Snapshot, TemporalTime, TimeInput, TopicDescription, TopicSelector, TopicsOptions, TrimOptions, TrimResult, UnscheduleEntry, WaitingEvent, WarningCode, decide, expireTopics, fold, isGoetheError, runBatches, silenceWarnings } from "@goethe/core";
import { Send, ClusterStatus, Method, messages, ReadPage } from "@goethe/protocol";
export { ClusterCoordinator, ClusterMember, ClusterStatus } from "@goethe/protocol";
import { C as CheckedConnectOptions, S as ServerStatus, a as ConnectOptions } from "./server-status-DAYofDzP.js";
export { T as TlsOptions } from "./server-status-DAYofDzP.js";
import { ConsumerShell } from "@goethe/core/contract";
import { Client as Client$1, Metadata } from "@grpc/grpc-js";
import "@goethe/core/internal";
type EventMap = {
    [key: string]: (...args: any[]) => void;
};
interface TypedEventEmitter$1<Events extends EventMap> {
    addListener<E extends keyof Events>(event: E, listener: Events[E]): this;
    on<E extends keyof Events>(event: E, listener: Events[E]): this;
    once<E extends keyof Events>(event: E, listener: Events[E]): this;
    prependListener<E extends keyof Events>(event: E, listener: Events[E]): this;
    prependOnceListener<E extends keyof Events>(event: E, listener: Events[E]): this;
    off<E extends keyof Events>(event: E, listener: Events[E]): this;
    removeAllListeners<E extends keyof Events>(event?: E): this;
    removeListener<E extends keyof Events>(event: E, listener: Events[E]): this;
    emit<E extends keyof Events>(event: E, ...args: Parameters<Events[E]>): boolean;
    eventNames(): (keyof Events | string | symbol)[];
    rawListeners<E extends keyof Events>(event: E): Events[E][];
    listeners<E extends keyof Events>(event: E): Events[E][];
    listenerCount<E extends keyof Events>(event: E): number;
    getMaxListeners(): number;
    setMaxListeners(maxListeners: number): this;
}
interface Address {
    host: string;
    port: number;
}
type ClientEventMap = {
    connect: (server: {
        address: string;
    }) => void;
    disconnect: (lost: {
        address: string;
        error: GoetheError;
    }) => void;
    reconnect: (server: {
        address: string;
    }) => void;
    close: () => void;
};
declare class ClusterCalls {
    #private;
    constructor(call: Send);
    status(): Promise<ClusterStatus>;
    handOver(epoch: number, { to }?: {
        to?: string | undefined;
    }): Promise<void>;
    removeMember(member: string): Promise<void>;
    addMember(member: string): Promise<void>;
    setMinInSync(minInSync: number): Promise<void>;
    recover(): Promise<void>;
}
declare class AppendGate {
    #private;
    get closed(): boolean;
    onOpen(callback: () => void): void;
    delayAppends(): () => void;
}
interface Cancellable {
    cancel(): void;
}
interface CallCarrier {
    attempt<Request, Response>(client: Client$1, method: Method<Request, Response>, request: Request, metadata: Metadata, deadline: number, signal: AbortSignalLike | undefined): Promise<Response | undefined>;
}
interface CallContext {
    readonly options: CheckedConnectOptions;
    readonly closed: boolean;
    readonly address: string;
    readonly ready: Client$1 | undefined;
    readonly shortCalls: CallCarrier | undefined;
    onClose(callback: () => void): () => void;
    onEnd(signal: AbortSignalLike | undefined, callback: () => void): () => void;
    acquire(deadline: number, signal?: AbortSignalLike): Promise<Client$1>;
    failed(client: Client$1, error: GoetheError): void;
    note(client: Client$1, call: Cancellable): () => void;
    watchAnswer(client: Client$1): () => void;
    metadata(deadline?: number, signal?: AbortSignalLike): Promise<Metadata>;
}
interface PageRequest {
    readonly read: messages.ReadRequest;
    readonly load: boolean;
    readonly deadline: number;
    readonly signal: AbortSignalLike | undefined;
    resolve(page: ReadPage | undefined): void;
    reject(error: unknown): void;
}
declare class ReadPages {
    #private;
    constructor(connection: CallContext);
    ask(request: PageRequest): void;
}
interface StreamEvents {
    cancel(): void;
    once(event: "metadata", listener: (metadata: Metadata) => void): unknown;
    once(event: "status", listener: () => void): unknown;
}
declare class StreamPlaces {
    #private;
    constructor(connection: CallContext, open: () => Promise<Client$1 | Error>);
    open<Stream extends StreamEvents>(deadline: number, signal: AbortSignalLike | undefined, begin: (client: Client$1, server: {
        endsReads: boolean;
    }) => Stream): Promise<Stream>;
    clients(main: Client$1): Client$1[];
    leave(client: Client$1): boolean;
    close(): void;
}
interface ConnectionEvents {
    connected(address: string): void;
    disconnected(address: string, error: GoetheError): void;
    reconnected(address: string): void;
}
declare class Connection implements CallContext {
    #private;
    readonly options: CheckedConnectOptions;
    readonly gate: AppendGate;
    readonly streams: StreamPlaces;
    readonly pages: ReadPages;
    readonly shortCalls: CallCarrier | undefined;
    constructor(addresses: readonly Address[], options: CheckedConnectOptions, events: ConnectionEvents);
    get closed(): boolean;
    get everConnected(): boolean;
    get address(): string;
    get ready(): Client$1 | undefined;
    onClose(callback: () => void): () => void;
    onEnd(signal: AbortSignalLike | undefined, callback: () => void): () => void;
    acquire(deadline: number, signal?: AbortSignalLike): Promise<Client$1>;
    failed(client: Client$1, error: GoetheError): void;
    note(client: Client$1, call: Cancellable): () => void;
    watchAnswer(client: Client$1): () => void;
    late(client: Client$1): void;
    abandon(client: Client$1, error: GoetheError, graceMs?: number): void;
    metadata(deadline?: number, signal?: AbortSignalLike): Promise<Metadata>;
    close(): void;
}
declare class RemoteConsumer extends ConsumerShell {
    #private;
    constructor(connection: Connection, topics: ReadTopics, consumer: string, options?: ConsumerOptions, onEnd?: () => void);
    protected nextDelivery(): Promise<IteratorResult<Delivery, undefined>>;
    protected waitUntilIdle(waitForRetries: boolean, signal: AbortSignalLike | undefined): Promise<void>;
    protected closeNow(): Promise<void>;
    protected stopAsking(): void;
    end(error: GoetheError): Promise<void>;
}
interface RemoteCursor extends CursorApi {
    commit(event: CommittedEvent, ...rest: unknown[]): Promise<void>;
}
declare const TypedEventEmitter: new () => TypedEventEmitter$1<ClientEventMap>;
declare class Client extends TypedEventEmitter implements EventLogApi {
    #private;
    readonly cluster: ClusterCalls;
    constructor(addresses: readonly Address[], options: CheckedConnectOptions);
    get isQuiet(): boolean;
    append(topic: string, payloads: Payload | NewEvent | readonly (Payload | NewEvent)[], options?: AppendOptions): Promise<Receipt>;
    appendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): Promise<Receipt[]>;
    schedule(topic: string, event: Payload | NewEvent, options: ScheduleOptions): Promise<void>;
    unschedule(topic: string, key: string): Promise<void>;
    scheduled(topics: TopicSelector, options?: ScheduledOptions): Promise<WaitingEvent[]>;
    runScheduled(topic: string, position: string): Promise<RunOutcome>;
    read<Shape extends EventShape = never>(topics: ReadTopics, options?: ReadOptions): DisposableReader<EventOf<Shape>>;
    seek(topics: ReadTopics, position: PositionInput, options?: SeekOptions): Promise<LogEvent | undefined>;
    cursor(topics: ReadTopics, consumer: string, options?: CursorOptions): RemoteCursor;
    consumer(topics: ReadTopics, consumer: string, options?: ConsumerOptions): RemoteConsumer;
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
    verify(options?: VerifyOptions): AsyncIterableIterator<VerifyStep>;
    exportTo(sink: ByteSink, options?: ExportOptions): Promise<TransferResult>;
    importFrom(source: AsyncIterable<Uint8Array>, options?: ImportOptions): Promise<TransferResult>;
    status(): Promise<ServerStatus>;
    purgeBucket({ signal }?: Pick<AppendOptions, "signal">): Promise<void>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
declare function connect(addresses: string | readonly string[], options?: ConnectOptions): Client;
type ConnectFailureReason = "refused" | "unreachable" | "certificate" | "client-certificate" | "plain-text" | "closed" | "not-grpc";
declare class ConnectFailure extends Error {
    readonly reason: ConnectFailureReason;
    constructor(message: string, reason?: ConnectFailureReason);
    static of(details: string, isEncrypted: boolean): ConnectFailure;
    isLasting({ awaitsServer }: {
        awaitsServer: boolean;
    }): boolean;
    explain(where: string): string;
}
export { Client, ClusterCalls, ConnectFailure, ConnectOptions, RemoteConsumer, ServerStatus, connect };
export type { ClientEventMap, ConnectFailureReason, RemoteCursor };
