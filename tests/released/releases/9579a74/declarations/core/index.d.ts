import { a as EventLogApi, E as EventLogOptions } from "./options-BTG2by5F.js";
import { j as CursorApi, k as CursorReadOptions, l as EventReader, L as LogEvent, P as Position, m as EventReference, C as ConsistencyOptions, n as CursorPosition, o as Receipt, p as TrimResult, G as GoetheError, q as Durability, D as Database, r as AppendOptions, a as AppendEntry, s as AppendAllOptions, T as TopicSelector, R as ReadOptions, S as SeekOptions, c as ConsumerOptions, e as TopicsOptions, t as TopicDescription, H as HistogramOptions, v as HistogramBucket, w as CursorDescription, x as TrimOptions, d as Retention, V as VerifyOptions, y as VerifyStep, B as ByteSink, E as ExportOptions, z as TransferResult, I as ImportOptions } from "./errors-D7LXlVQk.js";
export { F as AbortSignalLike, A as AppendConditions, J as ArgumentError, K as ByteSinkWriter, b as Consistency, M as ConsumerApi, N as CursorOptions, O as CursorsOptions, Q as Delivery, U as EventPlace, W as Expectation, X as GoetheErrorCode, Y as GoetheErrorDetails, Z as GoetheErrorOptions, f as Interval, _ as NackOptions, $ as ProducerSequence, a0 as TransferProgress, h as assert, a1 as errorCodes, a2 as isGoetheError, u as unreachable } from "./errors-D7LXlVQk.js";
import { P as PlacementContext, S as Store, a as CheckedPosition, m as OwnCursorOptions, n as CursorCommitOptions, o as Commit, f as Reader, p as Consumer, q as OwnCursorsOptions } from "./reader-WgZnbotu.js";
export { r as BatchOperation, d as BlockRange, s as OwnDelivery } from "./reader-WgZnbotu.js";
import { C as Clock } from "./clock-9CJvtKIW.js";
export { s as systemClock } from "./clock-9CJvtKIW.js";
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
interface CursorContext extends PlacementContext {
    store: Store;
    clock: Clock;
    readFrom(topic: string, begin: () => Promise<CheckedPosition>, options: Omit<CursorReadOptions, "from">): EventReader;
    readOne(topic: string, id: bigint): Promise<LogEvent | undefined>;
    assertOpen(): void;
}
declare class Cursor implements CursorApi {
    #private;
    readonly topic: string;
    readonly consumer: string;
    constructor(context: CursorContext, topic: string, consumer: string, options?: OwnCursorOptions);
    get session(): number | undefined;
    begin(from?: Position): Promise<EventReference>;
    read(options?: CursorReadOptions): EventReader;
    commit(event: EventReference, options?: CursorCommitOptions): Promise<void>;
    seek(position: Exclude<Position, {
        cursor: string;
    }>): Promise<void>;
    lag(options?: ConsistencyOptions): Promise<number>;
    position(options?: ConsistencyOptions): Promise<CursorPosition | undefined>;
    delete(): Promise<void>;
}
type LogEventMap = {
    append: (receipt: Receipt) => void;
    commit: (commit: Commit) => void;
    trim: (trimmed: TrimResult & {
        topic: string;
    }) => void;
    delete: (topic: string) => void;
    clock: (clock: {
        behindMs: number;
    }) => void;
    deadLetter: (dead: {
        event: LogEvent;
        consumer: string;
        deadLetter: string;
        attempts: number;
    }) => void;
    error: (error: GoetheError) => void;
    close: () => void;
};
interface LogStatus {
    id: string;
    lastId: bigint;
    durability: Durability;
    indexIntervalMs: number;
    writable: boolean;
    commits: number;
    appendedEvents: number;
    appendedBytes: number;
    queuedBytes: number;
    waitingAppends: number;
    recentBytes: number;
    storeReads: number;
    clockBehindMs: number;
}
declare const TypedEventEmitter: new () => TypedEventEmitter$1<LogEventMap>;
declare class EventLog extends TypedEventEmitter implements EventLogApi {
    #private;
    readonly id: string;
    private constructor();
    static open(database: Database, options?: EventLogOptions): Promise<EventLog>;
    append(topic: string, payloads: Uint8Array | readonly Uint8Array[], options?: AppendOptions): Promise<Receipt>;
    appendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): Promise<Receipt[]>;
    read(topics: TopicSelector, options?: ReadOptions): Reader;
    seek(topic: string, position: Position, options?: SeekOptions): Promise<LogEvent | undefined>;
    cursor(topic: string, consumer: string, options?: OwnCursorOptions): Cursor;
    consumer(topic: string, consumer: string, options?: ConsumerOptions): Consumer;
    topics(options?: TopicsOptions): Promise<string[]>;
    describe(topic: string, options?: ConsistencyOptions): Promise<TopicDescription>;
    histogram(topics: TopicSelector, options?: HistogramOptions): Promise<HistogramBucket[]>;
    cursors(options?: OwnCursorsOptions): Promise<CursorDescription[]>;
    trim(topic: string, options: TrimOptions): Promise<TrimResult>;
    setRetention(topic: string, retention: Retention | null): Promise<void>;
    enforceRetention(): Promise<void>;
    deleteTopic(topic: string): Promise<void>;
    verify(options?: VerifyOptions): AsyncIterableIterator<VerifyStep>;
    exportTo(sink: ByteSink, options?: ExportOptions): Promise<TransferResult>;
    importFrom(source: AsyncIterable<Uint8Array>, options?: ImportOptions): Promise<TransferResult>;
    confirm(): Promise<void>;
    status(): LogStatus;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
export { AppendAllOptions, AppendEntry, AppendOptions, ByteSink, Clock, Commit, ConsistencyOptions, Consumer, ConsumerOptions, Cursor, CursorApi, CursorCommitOptions, CursorDescription, CursorPosition, CursorReadOptions, Database, Durability, EventLog, EventLogApi, EventLogOptions, EventReader, EventReference, ExportOptions, GoetheError, HistogramBucket, HistogramOptions, ImportOptions, LogEvent, type LogEventMap, type LogStatus, OwnCursorOptions, OwnCursorsOptions, Position, ReadOptions, Reader, Receipt, Retention, SeekOptions, TopicDescription, TopicSelector, TopicsOptions, TransferResult, TrimOptions, TrimResult, VerifyOptions, VerifyStep };
