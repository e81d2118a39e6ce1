import { GoetheError, AbortSignalLike, Clock, ConsumerApi, ConsumerOptions, Delivery, CursorApi, CursorOptions, CursorReadOptions, EventReader, EventReference, Position, ConsistencyOptions, CursorPosition, Durability, EventLogApi, AppendOptions, Receipt, AppendEntry, AppendAllOptions, TopicSelector, ReadOptions, SeekOptions, LogEvent, TopicsOptions, TopicDescription, HistogramOptions, HistogramBucket, CursorsOptions, CursorDescription, TrimOptions, TrimResult, Retention, VerifyOptions, VerifyStep, ByteSink, ExportOptions, TransferResult, ImportOptions } from "@goethe/core";
import { Method, ClusterStatus } from "@goethe/protocol";
export { ClusterMember, ClusterStatus } from "@goethe/protocol";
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
    handOver(epoch: number): Promise<void>;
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
interface ConnectionEvents {
    connected(address: string): void;
    disconnected(address: string, error: GoetheError): void;
    reconnected(address: string): void;
}
declare class Connection {
    #private;
    readonly options: CheckedConnectOptions;
    readonly gate: AppendGate;
    constructor(addresses: readonly Address[], options: CheckedConnectOptions, events: ConnectionEvents);
    get closed(): boolean;
    get everConnected(): boolean;
    get address(): string;
    onClose(callback: () => void): () => void;
    onEnd(signal: AbortSignalLike | undefined, callback: () => void): () => void;
    acquire(deadline: number, signal?: AbortSignalLike): Promise<Client$1>;
    failed(client: Client$1, error: GoetheError): void;
    metadata(deadline?: number, signal?: AbortSignalLike): Promise<Metadata>;
    close(): void;
}
declare class RemoteConsumer implements ConsumerApi {
    #private;
    readonly topic: string;
    readonly consumer: string;
    constructor(connection: Connection, topic: string, consumer: string, options?: ConsumerOptions, onEnd?: () => void);
    [Symbol.asyncIterator](): AsyncIterableIterator<Delivery>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
    end(error: GoetheError): Promise<void>;
}
declare class RemoteCursor implements CursorApi {
    #private;
    readonly topic: string;
    readonly consumer: string;
    constructor(connection: Connection, topic: string, consumer: string, options?: CursorOptions);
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
    append(topic: string, payloads: Uint8Array | readonly Uint8Array[], options?: AppendOptions): Promise<Receipt>;
    appendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): Promise<Receipt[]>;
    read(topics: TopicSelector, options?: ReadOptions): EventReader;
    seek(topic: string, position: Position, options?: SeekOptions): Promise<LogEvent | undefined>;
    cursor(topic: string, consumer: string, options?: CursorOptions): RemoteCursor;
    consumer(topic: string, consumer: string, options?: ConsumerOptions): RemoteConsumer;
    topics(options?: TopicsOptions): Promise<string[]>;
    describe(topic: string, options?: ConsistencyOptions): Promise<TopicDescription>;
    histogram(topics: TopicSelector, options?: HistogramOptions): Promise<HistogramBucket[]>;
    cursors(options?: CursorsOptions): Promise<CursorDescription[]>;
    trim(topic: string, options: TrimOptions): Promise<TrimResult>;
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
export { Client, type ClientEventMap, ClusterCalls, ConnectFailure, type ConnectFailureReason, type ConnectOptions, RemoteConsumer, RemoteCursor, type ServerStatus, type TlsOptions, connect };
