import { Clock, AbortSignalLike, GoetheError, ConsumerApi, TopicSelector, ConsumerOptions, Delivery, EventHandler, RunOptions, CursorApi, CursorOptions, CursorReadOptions, EventReader, EventReference, Position, ConsistencyOptions, CursorPosition, EventLogApi, Payload, NewEvent, AppendOptions, Receipt, AppendEntry, AppendAllOptions, EventShape, ReadOptions, EventOf, SeekOptions, LogEvent, TopicsOptions, TopicDescription, HistogramOptions, HistogramBucket, CursorsOptions, CursorDescription, TrimOptions, TrimResult, ReplayOptions, ReplayResult, RedactOptions, RedactResult, Retention } from "@goethe/core";
export { AbortSignalLike, AppendAllOptions, AppendConditions, AppendEntry, AppendOptions, ArgumentError, ConflictingEvents, Consistency, ConsumerApi, ConsumerOptions, CursorApi, CursorDescription, CursorOptions, CursorPosition, CursorReadOptions, Delivery, Durability, EventLogApi, EventOf, EventPlace, EventQuery, EventQueryItem, EventReader, EventReference, EventShape, Expectation, GoetheError, GoetheErrorCode, GoetheErrorDetails, HistogramBucket, HistogramOptions, Interval, LogEvent, NackOptions, NewEvent, Payload, Position, ReadOptions, Receipt, RedactOptions, RedactResult, ReplayOptions, ReplayResult, Retention, RunOptions, SeekOptions, TopicDescription, TopicSelector, TopicsOptions, TrimOptions, TrimResult, isGoetheError } from "@goethe/core";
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
    idempotent?: boolean | undefined;
    inFlightBytesMax?: number | undefined;
    messageBytesMax?: number | undefined;
    clock?: Clock | undefined;
    random?: (() => number) | undefined;
}
interface CheckedConnectOptions {
    token: ConnectOptions["token"];
    tls: TlsOptions | undefined;
    deadlineMs: number;
    connectTimeoutMs: number;
    awaitsServer: boolean;
    idempotent: boolean;
    inFlightBytesMax: number;
    messageBytesMax: number;
    clock: Clock;
    nowMs: () => number;
    random: () => number;
}
interface WebConnectOptions extends Pick<ConnectOptions, "token" | "deadlineMs" | "connectTimeoutMs" | "idempotent" | "clock" | "random"> {
    fetch?: typeof fetch | undefined;
    liveRequestsMax?: number | undefined;
}
interface CheckedWebOptions extends CheckedConnectOptions {
    fetch: typeof fetch;
    liveRequestsMax: number;
}
declare class AppendGate {
    #private;
    get closed(): boolean;
    onOpen(callback: () => void): void;
    hold(): () => void;
}
interface Turn {
    moved(): void;
    end(): void;
}
interface Host {
    readonly options: CheckedWebOptions;
    onEnd(signal: AbortSignalLike | undefined, callback: () => void): () => void;
    assertGoingOn(signal: AbortSignalLike | undefined): void;
}
declare class LiveTurns {
    #private;
    constructor(host: Host);
    take(giveWay: () => void, signal: AbortSignalLike | undefined): Promise<Turn>;
}
type Query = Readonly<Record<string, string | number | boolean | readonly string[] | undefined>>;
interface WebRequest {
    readonly method?: "GET" | "POST" | "PUT" | "DELETE";
    readonly path: string;
    readonly query?: Query;
    readonly body?: string | Uint8Array<ArrayBuffer>;
    readonly accept?: string;
}
interface Patience {
    readonly deadline: number;
    readonly signal: AbortSignalLike | undefined;
}
interface Exchange {
    readonly response: Response;
    readonly keep: () => void;
    readonly end: () => void;
    readonly release: () => void;
    readonly failure: (cause: unknown) => GoetheError;
}
declare class Requests {
    #private;
    readonly options: CheckedWebOptions;
    readonly gate: AppendGate;
    readonly turns: LiveTurns;
    constructor(urls: readonly string[], options: CheckedWebOptions);
    get url(): string;
    get closed(): boolean;
    close(): void;
    deadline(): number;
    call<Answer>(request: WebRequest, signal?: AbortSignalLike): Promise<Answer>;
    answer<Answer>(request: WebRequest, patience: Patience): Promise<Answer>;
    open(request: WebRequest, { deadline, signal }: Patience): Promise<Exchange>;
    mayRepeat(failure: GoetheError, failures: number, patience: Patience): Promise<boolean>;
    pause(delayMs: number, signal: AbortSignalLike | undefined): Promise<void>;
    onEnd(signal: AbortSignalLike | undefined, callback: () => void): () => void;
    assertGoingOn(signal?: AbortSignalLike): void;
}
declare class WebConsumer implements ConsumerApi {
    #private;
    readonly topic: string;
    readonly consumer: string;
    constructor(requests: Requests, topics: TopicSelector, consumer: string, options?: ConsumerOptions, onEnd?: () => void);
    [Symbol.asyncIterator](): AsyncIterableIterator<Delivery>;
    run(handler: EventHandler, options?: RunOptions): Promise<void>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
    end(error: Error): Promise<void>;
}
declare class WebCursor implements CursorApi {
    #private;
    readonly topic: string;
    readonly consumer: string;
    constructor(requests: Requests, topics: TopicSelector, consumer: string, options?: CursorOptions);
    read(options?: CursorReadOptions): EventReader;
    commit(event: EventReference, ...rest: unknown[]): Promise<void>;
    seek(position: Exclude<Position, {
        cursor: string;
    }>): Promise<void>;
    lag(options?: ConsistencyOptions): Promise<number>;
    position(options?: ConsistencyOptions): Promise<CursorPosition | undefined>;
    delete(): Promise<void>;
}
type WebLogApi = Omit<EventLogApi, "verify" | "exportTo" | "importFrom">;
declare class WebClient implements WebLogApi {
    #private;
    constructor(urls: readonly string[], options: CheckedWebOptions);
    append(topic: string, payloads: Payload | NewEvent | readonly (Payload | NewEvent)[], options?: AppendOptions): Promise<Receipt>;
    appendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): Promise<Receipt[]>;
    read<Shape extends EventShape = never>(topics: TopicSelector, options?: ReadOptions): EventReader<EventOf<Shape>>;
    seek(topic: string, position: Position, options?: SeekOptions): Promise<LogEvent | undefined>;
    cursor(topics: TopicSelector, consumer: string, options?: CursorOptions): WebCursor;
    consumer(topics: TopicSelector, consumer: string, options?: ConsumerOptions): WebConsumer;
    topics(options?: TopicsOptions): Promise<string[]>;
    describe(topic: string, options?: ConsistencyOptions): Promise<TopicDescription>;
    histogram(topics: TopicSelector, options?: HistogramOptions): Promise<HistogramBucket[]>;
    cursors(options?: CursorsOptions): Promise<CursorDescription[]>;
    trim(topic: string, options: TrimOptions): Promise<TrimResult>;
    replayDeadLetters(topic: string, options?: ReplayOptions): Promise<ReplayResult>;
    redact(topics: TopicSelector, options: RedactOptions): Promise<RedactResult>;
    setRetention(topic: string, retention: Retention | null): Promise<void>;
    deleteTopic(topic: string): Promise<void>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
declare function connect(urls: string | readonly string[], options?: WebConnectOptions): WebClient;
export { WebClient, WebConsumer, WebCursor, connect };
export type { WebConnectOptions, WebLogApi };
