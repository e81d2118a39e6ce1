import { a as EventLogApi, E as EventLogOptions } from "./options-BAw-RZqq.js";
import { z as Store, L as LogEvent, F as CursorApi, G as CursorReadOptions, H as EventReader, T as TopicSelector, l as Position, J as EventReference, C as ConsistencyOptions, K as CursorPosition, R as Receipt, M as TrimResult, O as GoetheError, a as Durability, Q as SegmentSpace, D as Database, P as Payload, N as NewEvent, U as AppendOptions, b as AppendEntry, V as AppendAllOptions, W as EventShape, m as ReadOptions, X as EventOf, S as SeekOptions, d as ConsumerOptions, p as TopicsOptions, Y as TopicDescription, Z as HistogramOptions, _ as HistogramBucket, $ as CursorDescription, a0 as TrimOptions, n as RedactOptions, a1 as RedactResult, a2 as ReplayResult, o as Retention, a3 as VerifyOptions, a4 as VerifyStep, B as ByteSink, h as ExportOptions, a5 as TransferResult, I as ImportOptions } from "./store-format-9B2nuilQ.js";
export { a6 as AbortSignalLike, A as AppendConditions, a7 as ArgumentError, a8 as ByteSinkWriter, a9 as ConflictingEvents, c as Consistency, aa as ConsumerApi, ab as CursorOptions, ac as CursorsOptions, f as DeadLetterOrigin, i as Delivery, j as EventHandler, ad as EventPlace, ae as EventQuery, af as EventQueryItem, ag as Expectation, ah as GoetheErrorCode, ai as GoetheErrorDetails, aj as GoetheErrorOptions, r as Interval, e as NackOptions, ak as ProducerSequence, al as ReplayOptions, k as RunOptions, am as TransferProgress, t as assert, an as errorCodes, ao as isGoetheError, y as unreachable } from "./store-format-9B2nuilQ.js";
import { T as TopicStates, P as PlacementContext, z as OwnCursorOptions, D as CursorCommitOptions, E as Commit, h as Reader, F as Consumer, G as OwnCursorsOptions, H as OwnReplayOptions } from "./reader-BIFCmPAS.js";
import { CheckedSelector, CheckedPosition, CheckedQuery } from "./contract.js";
export { I as BatchOperation, B as BlockRange, J as OwnDelivery } from "./reader-BIFCmPAS.js";
import { C as Clock } from "./clock-C8UYWNcJ.js";
export { s as systemClock } from "./clock-C8UYWNcJ.js";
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
interface TrackContext {
    store: Store;
    states: TopicStates;
    lastId(): bigint;
    readOne(topic: string, id: bigint): Promise<LogEvent | undefined>;
}
interface CursorContext extends PlacementContext, TrackContext {
    clock: Clock;
    readFrom(topics: CheckedSelector, begin: () => Promise<CheckedPosition>, options: Omit<CursorReadOptions, "from"> & {
        match?: CheckedQuery | undefined;
    }): EventReader;
    assertOpen(): void;
}
declare class Cursor implements CursorApi {
    #private;
    readonly topic: string;
    readonly consumer: string;
    constructor(context: CursorContext, topics: TopicSelector, consumer: string, options?: OwnCursorOptions);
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
    retentionHeld: (clock: {
        clockAheadMs: number;
    }) => void;
    deadLetter: (dead: {
        event: LogEvent;
        consumer: string;
        deadLetter: string;
        attempts: number;
        error: string | undefined;
    }) => void;
    consumerFull: (full: {
        topic: string;
        consumer: string;
        held: number;
        retries: number;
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
    segments?: SegmentSpace | undefined;
    clockBehindMs: number;
    retentionHeldMs: number;
}
interface OwnDeleteOptions {
    lastId?: bigint | undefined;
}
declare const TypedEventEmitter: new () => TypedEventEmitter$1<LogEventMap>;
declare class EventLog extends TypedEventEmitter implements EventLogApi {
    #private;
    readonly id: string;
    private constructor();
    static open(database: Database, options?: EventLogOptions): Promise<EventLog>;
    append(topic: string, payloads: Payload | NewEvent | readonly (Payload | NewEvent)[], options?: AppendOptions): Promise<Receipt>;
    appendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): Promise<Receipt[]>;
    read<Shape extends EventShape = never>(topics: TopicSelector, options?: ReadOptions): Reader<EventOf<Shape>>;
    seek(topic: string, position: Position, options?: SeekOptions): Promise<LogEvent | undefined>;
    cursor(topics: TopicSelector, consumer: string, options?: OwnCursorOptions): Cursor;
    consumer(selector: TopicSelector, consumer: string, options?: ConsumerOptions): Consumer;
    topics(options?: TopicsOptions): Promise<string[]>;
    describe(topic: string, options?: ConsistencyOptions): Promise<TopicDescription>;
    histogram(topics: TopicSelector, options?: HistogramOptions): Promise<HistogramBucket[]>;
    cursors(options?: OwnCursorsOptions): Promise<CursorDescription[]>;
    trim(topic: string, options: TrimOptions): Promise<TrimResult>;
    redact(topics: TopicSelector, options: RedactOptions): Promise<RedactResult>;
    replayDeadLetters(topic: string, options?: OwnReplayOptions): Promise<ReplayResult>;
    setRetention(topic: string, retention: Retention | null): Promise<void>;
    enforceRetention(): Promise<void>;
    deleteTopic(topic: string, options?: OwnDeleteOptions): Promise<void>;
    verify(options?: VerifyOptions): AsyncIterableIterator<VerifyStep>;
    exportTo(sink: ByteSink, options?: ExportOptions): Promise<TransferResult>;
    importFrom(source: AsyncIterable<Uint8Array>, options?: ImportOptions): Promise<TransferResult>;
    confirm(): Promise<void>;
    status(): LogStatus;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
declare function escapeTopic(text: string): string;
export { AppendAllOptions, AppendEntry, AppendOptions, ByteSink, Clock, Commit, ConsistencyOptions, Consumer, ConsumerOptions, Cursor, CursorApi, CursorCommitOptions, CursorDescription, CursorPosition, CursorReadOptions, Database, Durability, EventLog, EventLogApi, EventLogOptions, EventOf, EventReader, EventReference, EventShape, ExportOptions, GoetheError, HistogramBucket, HistogramOptions, ImportOptions, LogEvent, NewEvent, OwnCursorOptions, OwnCursorsOptions, OwnReplayOptions, Payload, Position, ReadOptions, Reader, Receipt, RedactOptions, RedactResult, ReplayResult, Retention, SeekOptions, SegmentSpace, TopicDescription, TopicSelector, TopicsOptions, TransferResult, TrimOptions, TrimResult, VerifyOptions, VerifyStep, escapeTopic };
export type { LogEventMap, LogStatus, OwnDeleteOptions };
