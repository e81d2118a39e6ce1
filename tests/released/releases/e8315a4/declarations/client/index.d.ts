import { GoetheError, AbortSignalLike, Clock, ConsumerApi, TopicSelector, ConsumerOptions, Delivery, EventHandler, RunOptions, CursorApi, CursorOptions, CursorReadOptions, EventReader, EventReference, Position, ConsistencyOptions, CursorPosition, Durability, EventLogApi, Payload, NewEvent, AppendOptions, Receipt, AppendEntry, AppendAllOptions, EventShape, ReadOptions, EventOf, SeekOptions, LogEvent, TopicsOptions, TopicDescription, HistogramOptions, HistogramBucket, CursorsOptions, CursorDescription, TrimOptions, TrimResult, ReplayOptions, ReplayResult, RedactOptions, RedactResult, Retention, VerifyOptions, VerifyStep, ByteSink, ExportOptions, TransferResult, ImportOptions } from "@goethe/core";
export { AbortSignalLike, AppendAllOptions, AppendConditions, AppendEntry, AppendOptions, ArgumentError, ConflictingEvents, Consistency, ConsumerApi, ConsumerOptions, CursorApi, CursorDescription, CursorOptions, CursorPosition, CursorReadOptions, Delivery, Durability, EventLogApi, EventOf, EventPlace, EventQuery, EventQueryItem, EventReader, EventReference, EventShape, Expectation, GoetheError, GoetheErrorCode, GoetheErrorDetails, HistogramBucket, HistogramOptions, Interval, LogEvent, NackOptions, NewEvent, Payload, Position, ReadOptions, Receipt, RedactOptions, RedactResult, ReplayOptions, ReplayResult, Retention, RunOptions, SeekOptions, TopicDescription, TopicSelector, TopicsOptions, TrimOptions, TrimResult, isGoetheError } from "@goethe/core";
import { Method, ClusterStatus, messages, ReadPage } from "@goethe/protocol";
export { ClusterCoordinator, ClusterMember, ClusterStatus } from "@goethe/protocol";
import { Client as Client$1, Metadata } from "@grpc/grpc-js";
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
type CallOnce = <Request, Response>(method: Method<Request, Response>, request: Request, signal?: AbortSignalLike) => Promise<Response>;
declare class ClusterCalls {
    #private;
    constructor(call: CallOnce);
    status(): Promise<ClusterStatus>;
    handOver(epoch: number, { to }?: {
        to?: string | undefined;
    }): Promise<void>;
    removeMember(member: string): Promise<void>;
    addMember(member: string): Promise<void>;
    setMinInSync(minInSync: number): Promise<void>;
    recover(): Promise<void>;
}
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
declare class AppendGate {
    #private;
    get closed(): boolean;
    onOpen(callback: () => void): void;
    hold(): () => void;
}
declare class ReadPages {
    #private;
    constructor(connection: Connection);
    read(request: messages.ReadRequest, deadline: number, signal: AbortSignalLike | undefined): Promise<ReadPage | undefined>;
}
interface StreamEvents {
    cancel(): void;
    once(event: "metadata", listener: (metadata: Metadata) => void): unknown;
    once(event: "status", listener: () => void): unknown;
}
declare class StreamPlaces {
    #private;
    constructor(connection: Connection, open: () => Promise<Client$1 | Error>);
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
interface Cancellable {
    cancel(): void;
}
declare class Connection {
    #private;
    readonly options: CheckedConnectOptions;
    readonly gate: AppendGate;
    readonly streams: StreamPlaces;
    readonly pages: ReadPages;
    constructor(addresses: readonly Address[], options: CheckedConnectOptions, events: ConnectionEvents);
    get closed(): boolean;
    get everConnected(): boolean;
    get address(): string;
    onClose(callback: () => void): () => void;
    onEnd(signal: AbortSignalLike | undefined, callback: () => void): () => void;
    acquire(deadline: number, signal?: AbortSignalLike): Promise<Client$1>;
    failed(client: Client$1, error: GoetheError): void;
    note(client: Client$1, call: Cancellable): () => void;
    watchAnswer(client: Client$1): () => void;
    late(client: Client$1): void;
    metadata(deadline?: number, signal?: AbortSignalLike): Promise<Metadata>;
    close(): void;
}
declare class RemoteConsumer implements ConsumerApi {
    #private;
    readonly topic: string;
    readonly consumer: string;
    constructor(connection: Connection, topics: TopicSelector, consumer: string, options?: ConsumerOptions, onEnd?: () => void);
    [Symbol.asyncIterator](): AsyncIterableIterator<Delivery>;
    run(handler: EventHandler, options?: RunOptions): Promise<void>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
    end(error: GoetheError): Promise<void>;
}
declare class RemoteCursor implements CursorApi {
    #private;
    readonly topic: string;
    readonly consumer: string;
    constructor(connection: Connection, topics: TopicSelector, consumer: string, options?: CursorOptions);
    read(options?: CursorReadOptions): EventReader;
    commit(event: EventReference, ...rest: unknown[]): Promise<void>;
    seek(position: Exclude<Position, {
        cursor: string;
    }>): Promise<void>;
    lag(options?: ConsistencyOptions): Promise<number>;
    position(options?: ConsistencyOptions): Promise<CursorPosition | undefined>;
    delete(): Promise<void>;
}
interface ServerStatus {
    logId: string;
    version: string;
    lastId: bigint;
    durability: Durability;
    indexIntervalMs: number;
    writable: boolean;
    reason: string;
    now: bigint;
    eventBytesMax: number;
    messageBytesMax: number;
}
declare const TypedEventEmitter: new () => TypedEventEmitter$1<ClientEventMap>;
declare class Client extends TypedEventEmitter implements EventLogApi {
    #private;
    readonly cluster: ClusterCalls;
    constructor(addresses: readonly Address[], options: CheckedConnectOptions);
    append(topic: string, payloads: Payload | NewEvent | readonly (Payload | NewEvent)[], options?: AppendOptions): Promise<Receipt>;
    appendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): Promise<Receipt[]>;
    read<Shape extends EventShape = never>(topics: TopicSelector, options?: ReadOptions): EventReader<EventOf<Shape>>;
    seek(topic: string, position: Position, options?: SeekOptions): Promise<LogEvent | undefined>;
    cursor(topics: TopicSelector, consumer: string, options?: CursorOptions): RemoteCursor;
    consumer(topics: TopicSelector, consumer: string, options?: ConsumerOptions): RemoteConsumer;
    topics(options?: TopicsOptions): Promise<string[]>;
    describe(topic: string, options?: ConsistencyOptions): Promise<TopicDescription>;
    histogram(topics: TopicSelector, options?: HistogramOptions): Promise<HistogramBucket[]>;
    cursors(options?: CursorsOptions): Promise<CursorDescription[]>;
    trim(topic: string, options: TrimOptions): Promise<TrimResult>;
    replayDeadLetters(topic: string, options?: ReplayOptions): Promise<ReplayResult>;
    redact(topics: TopicSelector, options: RedactOptions): Promise<RedactResult>;
    setRetention(topic: string, retention: Retention | null): Promise<void>;
    deleteTopic(topic: string): Promise<void>;
    verify(options?: VerifyOptions): AsyncIterableIterator<VerifyStep>;
    exportTo(sink: ByteSink, options?: ExportOptions): Promise<TransferResult>;
    importFrom(source: AsyncIterable<Uint8Array>, options?: ImportOptions): Promise<TransferResult>;
    status(): Promise<ServerStatus>;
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
export { Client, ClusterCalls, ConnectFailure, RemoteConsumer, RemoteCursor, connect };
export type { ClientEventMap, ConnectFailureReason, ConnectOptions, ServerStatus, TlsOptions };
