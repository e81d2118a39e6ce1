interface AbortSignalLike {
    readonly aborted: boolean;
    readonly reason?: unknown;
    addEventListener(type: "abort", listener: () => void, options?: {
        once?: boolean;
    }): void;
    removeEventListener(type: "abort", listener: () => void): void;
}
declare function onAbort(signal: AbortSignalLike, callback: () => void): () => void;
declare class EventAttributes {
    #private;
    readonly type: string | undefined;
    readonly tags: readonly string[];
    readonly metadataJson: string | undefined;
    constructor(type: string | undefined, tags: readonly string[], metadataJson: string | undefined);
    get size(): number;
    get metadata(): Readonly<Record<string, unknown>> | undefined;
}
declare const inspect: unique symbol;
interface EventJson {
    topic: string;
    id: string;
    sequence: number;
    time: string;
    type?: string;
    tags?: readonly string[];
    metadata?: Readonly<Record<string, unknown>>;
    payload?: string;
    payloadBase64?: string;
}
declare class LogEvent {
    #private;
    readonly id: bigint;
    readonly sequence: number;
    readonly topic: string;
    readonly payload: Uint8Array;
    readonly attributes: EventAttributes | undefined;
    constructor(id: bigint, sequence: number, topic: string, payload: Uint8Array, attributes?: EventAttributes);
    get type(): string | undefined;
    get tags(): readonly string[];
    get metadata(): Readonly<Record<string, unknown>> | undefined;
    get data(): unknown;
    get time(): Date;
    text(): string;
    json<T = unknown>(): T;
    toJSON(): EventJson;
    [inspect](_depth: number, options: object, show: (value: unknown, options: object) => string): string;
}
type TopicSelector = string | {
    readonly prefix: string;
};
type EventQuery = EventQueryItem | readonly EventQueryItem[];
interface EventQueryItem {
    readonly types?: readonly string[] | undefined;
    readonly tags?: readonly string[] | undefined;
}
interface EventShape {
    readonly type: string;
    readonly data?: unknown;
    readonly metadata?: object | undefined;
}
type EventOf<Shape extends EventShape> = [
    Shape
] extends [
    never
] ? LogEvent : Shape extends EventShape ? LogEvent & Shape : never;
type Position = "start" | "end" | bigint | number | Date | {
    readonly after: bigint;
} | {
    readonly cursor: string;
};
type Consistency = "local" | "linearizable";
interface ConsistencyOptions {
    consistency?: Consistency | undefined;
}
interface ReadOptions extends ConsistencyOptions {
    match?: EventQuery | undefined;
    from?: Position | undefined;
    to?: bigint | Date | undefined;
    reverse?: boolean | undefined;
    limit?: number | undefined;
    follow?: boolean | undefined;
    signal?: AbortSignalLike | undefined;
}
interface EventReader<Event = LogEvent> extends AsyncIterable<Event> {
    [Symbol.asyncIterator](): AsyncIterableIterator<Event>;
    batches(): AsyncIterableIterator<Event[]>;
    toArray(): Promise<Event[]>;
    close(): Promise<void>;
}
interface SeekOptions extends ConsistencyOptions {
    nearest?: "next" | "previous" | "closest" | undefined;
}
type Durability = "memory" | "os" | "fsync";
type Expectation = "empty" | bigint | number;
interface ProducerSequence {
    id: string;
    sequence: number;
}
type Payload = Uint8Array | string;
interface NewEvent {
    readonly type?: string | undefined;
    readonly data?: unknown;
    readonly payload?: Payload | undefined;
    readonly tags?: readonly string[] | undefined;
    readonly metadata?: object | undefined;
}
interface ConflictingEvents {
    readonly match?: EventQuery | undefined;
    readonly in?: TopicSelector | undefined;
    readonly after?: bigint | undefined;
}
interface AppendConditions {
    expect?: Expectation | undefined;
    unless?: ConflictingEvents | undefined;
    producer?: ProducerSequence | undefined;
    time?: Date | bigint | undefined;
}
interface AppendOptions extends AppendConditions {
    signal?: AbortSignalLike | undefined;
}
interface AppendEntry extends AppendConditions {
    topic: string;
    payloads: Payload | NewEvent | readonly (Payload | NewEvent)[];
}
interface AppendAllOptions {
    signal?: AbortSignalLike | undefined;
}
interface Receipt {
    topic: string;
    firstId: bigint;
    lastId: bigint;
    firstSequence: number;
    lastSequence: number;
    count: number;
    durability: Durability;
    repeated: boolean;
}
interface ConsumerOptions {
    match?: EventQuery | undefined;
    orderBy?: string | undefined;
    from?: Exclude<Position, {
        cursor: string;
    }> | undefined;
    maxInFlight?: number | undefined;
    ackTimeoutMs?: number | undefined;
    retryDelayMs?: number | undefined;
    retryDelayMsMax?: number | undefined;
    maxAttempts?: number | undefined;
    deadLetter?: string | undefined;
    signal?: AbortSignalLike | undefined;
}
interface ConsumerApi extends AsyncIterable<Delivery> {
    readonly topic: string;
    readonly consumer: string;
    [Symbol.asyncIterator](): AsyncIterableIterator<Delivery>;
    run(handler: EventHandler, options?: RunOptions): Promise<void>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
type EventHandler = {
    handle(event: LogEvent, delivery: Delivery): unknown;
}["handle"];
interface RunOptions {
    concurrency?: number | undefined;
    onError?: ((error: unknown, delivery: Delivery) => void) | undefined;
}
interface Delivery {
    readonly event: LogEvent;
    readonly attempt: number;
    ack(): Promise<void>;
    nack(options?: NackOptions): Promise<void>;
    extend(): void;
}
interface NackOptions {
    delayMs?: number | undefined;
    error?: unknown;
}
interface EventReference {
    readonly id: bigint;
    readonly sequence: number;
}
interface CursorOptions {
    match?: EventQuery | undefined;
    hold?: boolean | undefined;
}
interface CursorReadOptions {
    from?: Position | undefined;
    limit?: number | undefined;
    follow?: boolean | undefined;
    signal?: AbortSignalLike | undefined;
}
interface CursorPosition {
    id: bigint;
    sequence: number;
    updatedAt: Date;
}
interface CursorApi {
    readonly topic: string;
    readonly consumer: string;
    read(options?: CursorReadOptions): EventReader;
    commit(event: EventReference): Promise<void>;
    seek(position: Exclude<Position, {
        cursor: string;
    }>): Promise<void>;
    lag(options?: ConsistencyOptions): Promise<number>;
    position(options?: ConsistencyOptions): Promise<CursorPosition | undefined>;
    delete(): Promise<void>;
}
interface CursorsOptions {
    topic?: string | undefined;
    limit?: number | undefined;
    after?: {
        readonly topic: string;
        readonly consumer: string;
    } | undefined;
}
interface CursorDescription extends CursorPosition {
    topic: string;
    consumer: string;
    lag: number;
    hold: boolean;
    acknowledgedAhead: number;
    inFlight?: number;
    retrying?: number;
}
interface DeadLetterOrigin {
    readonly topic: string;
    readonly id: string;
    readonly sequence: number;
    readonly consumer: string;
    readonly attempts: number;
    readonly consumerTopics?: string | undefined;
    readonly error?: string | undefined;
    readonly before?: unknown;
}
interface ReplayOptions {
    match?: EventQuery | undefined;
    consumer?: string | undefined;
    limit?: number | undefined;
    signal?: AbortSignalLike | undefined;
}
interface ReplayResult {
    count: number;
    unknown: number;
}
type ParsedText<Value> = {
    readonly value: Value;
} | {
    readonly expected: string;
};
type Interval = `${number}${"m" | "h" | "d" | "w"}`;
declare function intervalMs(interval: Interval): number;
declare function intervalOfText(text: string): ParsedText<Interval>;
type BucketWidth = Interval | "month" | "year";
declare function bucketWidthOfText(text: string): ParsedText<BucketWidth>;
interface TopicsOptions {
    prefix?: string | undefined;
    after?: string | undefined;
    limit?: number | undefined;
}
interface EventPlace {
    id: bigint;
    sequence: number;
    time: Date;
}
interface TopicDescription {
    topic: string;
    createdAt: Date;
    first: EventPlace | undefined;
    last: EventPlace;
    count: number;
    bytes: number;
    retention: Retention | null;
}
interface Retention {
    ageMs?: number | undefined;
    bytes?: number | undefined;
    count?: number | undefined;
}
interface HistogramOptions {
    from?: Date | bigint | undefined;
    to?: Date | bigint | undefined;
    interval?: BucketWidth | undefined;
}
interface HistogramBucket {
    start: Date;
    count: number;
    bytes: number;
}
interface TrimOptions {
    before: bigint | number | Date;
}
interface TrimResult {
    count: number;
    throughSequence: number;
    heldBy: string | undefined;
}
interface VerifyOptions {
    signal?: AbortSignalLike | undefined;
}
type VerifyStep = {
    type: "progress";
    phase: "events" | "commits" | "index" | "cursors" | "records";
    checked: number;
} | {
    type: "problem";
    keyspace: "events" | "commits" | "index" | "cursors" | "topics" | "producers" | "labels" | "meta";
    topic: string | undefined;
    key: string;
    message: string;
};
interface RedactOptions {
    match: EventQuery;
    reason: string;
}
interface RedactResult {
    count: number;
}
type ByteSink = {
    getWriter(): ByteSinkWriter;
} | ((chunk: Uint8Array) => unknown);
interface ByteSinkWriter {
    write(chunk: Uint8Array): Promise<unknown>;
    close(): Promise<unknown>;
    abort(reason?: unknown): Promise<unknown>;
}
interface TransferProgress {
    events: number;
    bytes: number;
    lastId: bigint;
}
interface ExportOptions {
    after?: bigint | undefined;
    onProgress?: ((progress: TransferProgress) => void) | undefined;
    signal?: AbortSignalLike | undefined;
}
interface ImportOptions {
    onProgress?: ((progress: TransferProgress) => void) | undefined;
    signal?: AbortSignalLike | undefined;
}
interface TransferResult extends TransferProgress {
    logId: string;
}
interface SegmentSpace {
    bytes: number;
    usedBytes: number;
    reclaimedBytes: number;
    damaged: number;
}
interface Database {
    readonly supports: DatabaseFeatures;
    readonly status: string;
    readonly space?: SegmentSpace | undefined;
    open(): Promise<void>;
    close(): Promise<void>;
    sync?(): Promise<void>;
    get(key: Uint8Array, options: DatabaseReadOptions): Promise<unknown>;
    getMany(keys: Uint8Array[], options: DatabaseReadOptions): Promise<unknown[]>;
    iterator(options: DatabaseRangeOptions): DatabaseIterator;
    snapshot(): DatabaseSnapshot;
    batch(): DatabaseBatch;
    keyEncoding(): {
        readonly name: string;
    };
    valueEncoding(): {
        readonly name: string;
    };
    on(event: "write", listener: (operations: WrittenOperation[]) => void): unknown;
    off(event: "write", listener: (operations: WrittenOperation[]) => void): unknown;
    on(event: "closed", listener: () => void): unknown;
    off(event: "closed", listener: () => void): unknown;
    confirm?(): Promise<void>;
    approximateSize?(start: Uint8Array, end: Uint8Array, options: EncodingOptions): Promise<number>;
    compactRange?(start: Uint8Array, end: Uint8Array, options: EncodingOptions & {
        erases?: boolean;
    }): Promise<void>;
    readonly localCopy?: {
        readonly database: Database;
        readonly prefix: Uint8Array;
    };
}
interface DatabaseFeatures {
    readonly encodings: {
        readonly view?: boolean;
        readonly buffer?: boolean;
    };
    readonly events?: {
        readonly write?: boolean;
    };
    readonly permanence?: boolean;
    readonly explicitSnapshots?: boolean;
    readonly createIfMissing?: boolean;
    readonly orderedBatches?: boolean;
    readonly segments?: boolean;
    readonly confirm?: boolean;
}
interface EncodingOptions {
    keyEncoding?: string | object | undefined;
    valueEncoding?: string | object | undefined;
}
interface DatabaseReadOptions extends EncodingOptions {
    snapshot?: DatabaseSnapshot | undefined;
}
interface DatabaseRangeOptions extends DatabaseReadOptions {
    gt?: Uint8Array | undefined;
    gte?: Uint8Array | undefined;
    lt?: Uint8Array | undefined;
    lte?: Uint8Array | undefined;
    reverse?: boolean | undefined;
    limit?: number | undefined;
    values?: boolean | undefined;
}
interface DatabaseIterator {
    next(): Promise<unknown>;
    nextv(size: number): Promise<unknown[]>;
    close(): Promise<void>;
}
interface DatabaseSnapshot {
    close(): Promise<void>;
}
interface DatabaseBatch {
    put(key: unknown, value: unknown, options?: OperationOptions): unknown;
    del(key: unknown, options?: OperationOptions): unknown;
    setBytes?(operations: readonly ByteOperation[]): boolean;
    write(options: {
        sync: boolean;
    }): Promise<void>;
    close(): Promise<void>;
}
interface OperationOptions extends EncodingOptions {
    sublevel?: Database | undefined;
    replaces?: boolean | undefined;
    within?: Uint8Array | undefined;
    checksum?: number | undefined;
}
type ByteOperation = {
    type: "put";
    key: Uint8Array;
    value: Uint8Array;
    options?: OperationOptions;
} | {
    type: "del";
    key: Uint8Array;
    options?: OperationOptions;
};
interface WrittenOperation {
    type: string;
    encodedKey?: unknown;
    encodedValue?: unknown;
}
type GoetheErrorCode = keyof typeof errorCodes;
declare const errorCodes: {
    readonly GOETHE_ABORTED: "The AbortSignal of the call fired; its reason is the cause.";
    readonly GOETHE_ALREADY_COMMITTED: "The cursor is already at or after this event; to move it back, use seek().";
    readonly GOETHE_CANCELLED: "The server cancelled this call, for example because it is stopping; retry.";
    readonly GOETHE_CLOSED: "The log, cursor or consumer is closed; open it again.";
    readonly GOETHE_CONFLICT: "The topic is not at the expected event; read the new events, decide again, and retry.";
    readonly GOETHE_CORRUPT: "Stored data is damaged; run verify() and restore a backup.";
    readonly GOETHE_DEADLINE: "No answer came before the deadline, so the outcome is unknown; appends with a producer are safe to retry.";
    readonly GOETHE_DELIVERY_EXPIRED: "The delivery timed out or its consumer closed; the event is redelivered.";
    readonly GOETHE_EVENT_NOT_FOUND: "The topic does not have this event; commit only events that you read from it.";
    readonly GOETHE_EVENT_TOO_LARGE: "The payload is larger than eventBytesMax; store it elsewhere and append a reference.";
    readonly GOETHE_FENCED: "Another reader took over this cursor; to take it back, read again.";
    readonly GOETHE_FORBIDDEN: "This identity does not have the required right; ask the operator of the server for it.";
    readonly GOETHE_FORMAT: "The store has a format that this version does not support; upgrade Goethe.";
    readonly GOETHE_IMPORT_INCOMPLETE: "An import is incomplete; run importFrom() with the same export again.";
    readonly GOETHE_INTERNAL: "Goethe has a bug; the server logged the details.";
    readonly GOETHE_INVALID_ARGUMENT: "The request is invalid; correct the call.";
    readonly GOETHE_INVALID_STORE: "The store cannot hold an event log, or could not be opened.";
    readonly GOETHE_LIMIT: "The call exceeds a limit; retry after the given delay.";
    readonly GOETHE_LOCKED: "The store is already open; use the open log, or close it first.";
    readonly GOETHE_NOT_EMPTY: "An export can only be imported into an empty log or continue its own import.";
    readonly GOETHE_NOT_LEADER: "Another member is the leader; send writes and linearizable reads to the given address.";
    readonly GOETHE_OPERATION: "An operation of a cursor commit is invalid; correct it.";
    readonly GOETHE_OUTCOME_UNKNOWN: "The leader changed or the connection was lost before the answer, so the outcome is unknown.";
    readonly GOETHE_PRODUCER_SEQUENCE: "A producer skipped a sequence, or repeated one whose result is no longer stored.";
    readonly GOETHE_READ_FAILED: "The store could not be read; the cause says why.";
    readonly GOETHE_READ_ONLY: "The log is temporarily read-only; the message says why.";
    readonly GOETHE_TIME_IN_FUTURE: "The time of an imported event is in the future, which would shift all later ids; correct it.";
    readonly GOETHE_TOPIC_NOT_FOUND: "The topic does not exist; the first append creates it.";
    readonly GOETHE_UNAUTHENTICATED: "The call has no valid token or certificate; pass one.";
    readonly GOETHE_UNAVAILABLE: "The server cannot be reached; the call had no effect, or it is safe to retry.";
    readonly GOETHE_WRITE_FAILED: string;
};
declare const brand: unique symbol;
interface GoetheErrorOptions {
    cause?: unknown;
    details?: GoetheErrorDetails;
}
interface GoetheErrorDetails {
    topic?: string;
    consumer?: string;
    lastId?: bigint | undefined;
    lastSequence?: number;
    expectedSequence?: number;
    retryDelayMs?: number;
    leader?: string;
    leaderUrl?: string;
}
declare class GoetheError extends Error {
    readonly name: "GoetheError" | "AbortError";
    readonly code: GoetheErrorCode;
    readonly details: GoetheErrorDetails;
    constructor(code: GoetheErrorCode, message: string, options?: GoetheErrorOptions);
    readonly [brand] = true;
    static [Symbol.hasInstance](value: unknown): boolean;
}
declare function isGoetheError(value: unknown, code?: GoetheErrorCode): value is GoetheError;
declare const argumentBrand: unique symbol;
declare class ArgumentError extends TypeError {
    readonly name = "ArgumentError";
    readonly [argumentBrand] = true;
    static [Symbol.hasInstance](value: unknown): boolean;
}
declare function abortedError(signal: {
    readonly reason?: unknown;
}): GoetheError;
declare function unreachable(value: never): never;
declare function assert(condition: boolean, invariant: string): asserts condition;
interface KeyRange {
    gt?: Uint8Array;
    gte?: Uint8Array;
    lt?: Uint8Array;
    lte?: Uint8Array;
}
declare const keyspaceNames: readonly [
    "events",
    "commits",
    "index",
    "cursors",
    "topics",
    "producers",
    "labels",
    "meta"
];
type KeyspaceName = (typeof keyspaceNames)[number];
declare class Keyspace {
    readonly name: KeyspaceName;
    readonly prefix: Uint8Array;
    constructor(name: KeyspaceName, parentPrefix: string);
    owns(key: Uint8Array): boolean;
    key(rest: Uint8Array | string): Uint8Array;
    idKey(id: bigint): Uint8Array;
    topicPrefix(topic: Uint8Array | string): Uint8Array;
    nameKey(topic: string, name: string): Uint8Array;
    text(key: Uint8Array): string;
    names(key: Uint8Array): {
        topic: string;
        name: string;
    };
    topic(key: Uint8Array): string;
    topicAndId(key: Uint8Array): {
        topic: string;
        id: bigint;
    };
    range(): KeyRange;
    rangeOf(start: Uint8Array | string): KeyRange;
}
type Keyspaces = Readonly<Record<KeyspaceName, Keyspace>>;
type StoreEntry = [
    key: Uint8Array,
    value: Uint8Array
];
interface ScanOptions {
    reverse?: boolean;
    limit?: number;
    keysOnly?: boolean;
    needed?: number | undefined;
    bytesAtATime?: number | undefined;
    snapshot?: DatabaseSnapshot | undefined;
}
declare class StoreScan {
    #private;
    constructor(root: Database, range: KeyRange, options: ScanOptions, countRead: () => void);
    peek(): Promise<StoreEntry | undefined>;
    next(): Promise<StoreEntry[]>;
    close(): Promise<void>;
    [Symbol.asyncIterator](): AsyncGenerator<StoreEntry, void, undefined>;
}
type StoreOperation = {
    type: "put";
    key: unknown;
    value: unknown;
    options?: OperationOptions;
} | {
    type: "del";
    key: unknown;
    options?: OperationOptions;
};
declare class Store {
    #private;
    readonly root: Database;
    readonly keyspaces: Keyspaces;
    readonly durability: Durability;
    readonly writesMax: number;
    reads: number;
    private constructor();
    static open(database: Database, durability: "os" | "fsync"): Promise<Store>;
    get(key: Uint8Array, snapshot?: DatabaseSnapshot): Promise<Uint8Array | undefined>;
    getMany(keys: Uint8Array[]): Promise<(Uint8Array | undefined)[]>;
    first(range: KeyRange, options?: {
        reverse?: boolean;
        snapshot?: DatabaseSnapshot | undefined;
    }): Promise<StoreEntry | undefined>;
    scan(range: KeyRange, options?: ScanOptions): StoreScan;
    scanBack(range: Required<Pick<KeyRange, "gte" | "lt">>, key: Uint8Array, options?: ScanOptions): Promise<StoreScan>;
    snapshot(): DatabaseSnapshot | undefined;
    write(operations: readonly StoreOperation[], lazy?: boolean): Promise<void>;
    confirm(): Promise<void>;
    validate(operations: readonly StoreOperation[]): Promise<void>;
    get closesFiles(): boolean;
    close(): Promise<void>;
    release(): void;
}
type KeepFormat = (change: "attributes" | "merges") => GoetheError | undefined;
declare class StoreFormat {
    #private;
    constructor(store: Store, version: number, keep: KeepFormat);
    get hasAttributes(): boolean;
    refusal(): GoetheError | undefined;
    forAttributes(): StoreOperation[];
    forLogCursors(): StoreOperation[];
    get hasMerged(): boolean;
    get allowsMerges(): boolean;
    forMerges(): StoreOperation[];
    noteWrite(key: Uint8Array, value: Uint8Array): void;
}
export { EventAttributes as E, LogEvent as L, GoetheError as O, ArgumentError as a7, errorCodes as an, isGoetheError as ao, StoreFormat as ar, abortedError as s, assert as t, bucketWidthOfText as u, intervalMs as v, intervalOfText as w, onAbort as x, unreachable as y, Store as z };
export type { CursorDescription as $, AppendConditions as A, ByteSink as B, ConsistencyOptions as C, Database as D, CursorApi as F, CursorReadOptions as G, EventReader as H, ImportOptions as I, EventReference as J, CursorPosition as K, TrimResult as M, NewEvent as N, Payload as P, SegmentSpace as Q, Receipt as R, SeekOptions as S, TopicSelector as T, AppendOptions as U, AppendAllOptions as V, EventShape as W, EventOf as X, TopicDescription as Y, HistogramOptions as Z, HistogramBucket as _, Durability as a, TrimOptions as a0, RedactResult as a1, ReplayResult as a2, VerifyOptions as a3, VerifyStep as a4, TransferResult as a5, AbortSignalLike as a6, ByteSinkWriter as a8, ConflictingEvents as a9, ConsumerApi as aa, CursorOptions as ab, CursorsOptions as ac, EventPlace as ad, EventQuery as ae, EventQueryItem as af, Expectation as ag, GoetheErrorCode as ah, GoetheErrorDetails as ai, GoetheErrorOptions as aj, ProducerSequence as ak, ReplayOptions as al, TransferProgress as am, KeepFormat as ap, StoreOperation as aq, OperationOptions as as, AppendEntry as b, Consistency as c, ConsumerOptions as d, NackOptions as e, DeadLetterOrigin as f, ParsedText as g, ExportOptions as h, Delivery as i, EventHandler as j, RunOptions as k, Position as l, ReadOptions as m, RedactOptions as n, Retention as o, TopicsOptions as p, BucketWidth as q, Interval as r };
