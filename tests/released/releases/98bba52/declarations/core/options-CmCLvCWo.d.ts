import { C as Clock } from "./clock-C8UYWNcJ.js";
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
interface Redaction {
    readonly at: string;
    readonly reason: string;
    readonly lost?: true;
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
    get redacted(): Redaction | undefined;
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
type ReadTopics = TopicSelector | readonly string[];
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
type Expectation = "empty" | "exists" | bigint | number;
interface ProducerSequence {
    id: string;
    sequence: number;
    forgetEarlier?: boolean | undefined;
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
    readonly in?: ReadTopics | undefined;
    readonly after?: bigint | undefined;
}
interface ScheduleOptions {
    readonly key: string;
    readonly at?: Date | undefined;
    readonly delayMs?: number | undefined;
    readonly unless?: ConflictingEvents | undefined;
}
interface ScheduleEntry<Event = Payload | NewEvent> extends ScheduleOptions {
    readonly topic?: string | undefined;
    readonly event: Event;
}
interface UnscheduleEntry {
    readonly topic?: string | undefined;
    readonly key: string;
}
interface AppendConditions {
    expect?: Expectation | undefined;
    unless?: ConflictingEvents | undefined;
    producer?: ProducerSequence | undefined;
    time?: Date | bigint | undefined;
    keepRecords?: boolean | undefined;
    schedule?: readonly ScheduleEntry[] | undefined;
    unschedule?: readonly UnscheduleEntry[] | undefined;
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
    idle(options?: IdleOptions): Promise<void>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
type EventHandler = {
    handle(event: LogEvent, delivery: Delivery): unknown;
}["handle"];
interface IdleOptions {
    waitForRetries?: boolean | undefined;
    signal?: AbortSignalLike | undefined;
}
interface RunOptions {
    concurrency?: number | undefined;
    handlerTimeoutMs?: number | undefined;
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
    failed?: number;
    lastDeadLetter?: {
        topic: string;
        sequence: number;
    };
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
interface ScheduledOptions extends ConsistencyOptions {
    key?: string | undefined;
    after?: string | undefined;
    limit?: number | undefined;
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
    trimmedAfter?: bigint | undefined;
    deletedAfter?: bigint | undefined;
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
type GoetheErrorCode = keyof typeof errorCodes;
declare const errorCodes: {
    readonly GOETHE_ABORTED: "The AbortSignal of the call fired; its reason is the cause.";
    readonly GOETHE_ALREADY_COMMITTED: "The cursor is already at or after this event; to move it back, use seek().";
    readonly GOETHE_CANCELLED: "The server cancelled this call, for example because it is stopping; retry.";
    readonly GOETHE_CLOSED: "The log, cursor or consumer is closed; open it again.";
    readonly GOETHE_CONFLICT: "The topic is not at the expected event; read the new events, decide again, and retry.";
    readonly GOETHE_CORRUPT: "Stored data is damaged; `goethe repair` saves all that is intact.";
    readonly GOETHE_DEADLINE: "No answer came before the deadline, so the outcome is unknown; appends with a producer are safe to retry.";
    readonly GOETHE_DELIVERY_EXPIRED: "The delivery timed out or its consumer closed; the event is redelivered.";
    readonly GOETHE_DIVERGED: "The directory and its bucket each have writes that the other lacks; choose which one to keep.";
    readonly GOETHE_EVENT_NOT_FOUND: "The topic does not have this event; commit only events that you read from it.";
    readonly GOETHE_EVENT_TOO_LARGE: "The payload is larger than eventBytesMax; store it elsewhere and append a reference.";
    readonly GOETHE_FENCED: "Another reader took over this cursor, or another writer took over the bucket of the log.";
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
    firstId?: bigint;
    firstSequence?: number;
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
    file?: string;
    message: string;
};
interface RedactOptions {
    match: EventQuery;
    reason: string;
    keepTags?: readonly string[] | undefined;
    dryRun?: boolean | undefined;
}
interface ErasureOptions {
    signal?: AbortSignalLike | undefined;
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
    onDamage?: ((error: GoetheError) => void) | undefined;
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
interface WaitingFields {
    topic: string;
    key: string;
    at: Date;
    position: string;
    payload: Uint8Array;
    attributes: EventAttributes | undefined;
    unless: ConflictingEvents | undefined;
}
declare class WaitingEvent {
    #private;
    readonly topic: string;
    readonly key: string;
    readonly at: Date;
    readonly position: string;
    readonly type: string | undefined;
    readonly tags: readonly string[];
    readonly payload: Uint8Array;
    readonly unless: ConflictingEvents | undefined;
    constructor({ topic, key, at, position, payload, attributes, unless }: WaitingFields);
    get attributes(): EventAttributes | undefined;
    get metadata(): LogEvent["metadata"];
    get data(): unknown;
    text(): string;
    toJSON(): object;
}
type ProjectionState = "ok" | "retrying" | "failed";
interface FailedEvent {
    readonly topic: string;
    readonly id: bigint;
    readonly sequence: number;
}
interface ProjectionReport {
    readonly version: number;
    readonly lastId?: bigint | undefined;
    readonly state: ProjectionState;
    readonly match?: EventQuery | undefined;
    readonly error?: {
        readonly message: string;
        readonly attempts: number;
        readonly event?: FailedEvent | undefined;
    } | undefined;
}
interface ReportOptions {
    signal?: AbortSignalLike | undefined;
}
interface ProjectionDescription {
    name: string;
    topics: ReadTopics;
    version: number;
    lastId: bigint;
    state: ProjectionState;
    lag: number;
    isLagPartial: boolean;
    lagMs: number;
    updatedAt: Date;
    lastError?: ProjectionError;
}
interface ProjectionError {
    at: Date;
    attempts: number;
    message?: string;
    event?: FailedEvent;
}
interface BucketStatus {
    url: string;
    role: "writer" | "replica" | "stopped";
    acknowledges: boolean;
    behindMs: number;
    behindBytes: number;
    restorableFrom: Date | undefined;
    error: {
        code: GoetheErrorCode;
        message: string;
    } | undefined;
}
interface LogBucket {
    flush(): Promise<void>;
    purge(): Promise<void>;
    status(): BucketStatus;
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
    readonly lacksSegments?: boolean | undefined;
    readonly bucket?: LogBucket | undefined;
    beginClose?(): void;
    open(): Promise<void>;
    close(): Promise<void>;
    sync?(): Promise<void>;
    verifyFiles?(): AsyncIterable<{
        file: string;
        message: string;
        isFatal: boolean;
    }>;
    get(key: Uint8Array, options: DatabaseReadOptions): Promise<unknown>;
    getMany(keys: Uint8Array[], options: DatabaseReadOptions): Promise<unknown[]>;
    getNow?(keys: readonly Uint8Array[], borrows?: boolean): (Uint8Array | undefined)[] | undefined;
    compress?(content: Uint8Array): Promise<Uint8Array>;
    uncompress?(bytes: Uint8Array): Promise<Uint8Array | undefined>;
    partsOf?(value: Uint8Array): ((from: number, to: number) => Uint8Array | undefined) | undefined;
    dueTurn?(): Promise<void> | undefined;
    iterator(options: DatabaseRangeOptions): DatabaseIterator;
    snapshot(): DatabaseSnapshot;
    batch(): DatabaseBatch;
    writeNow?(operations: readonly ByteOperation[], sync: boolean): boolean;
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
    erase?(releaseJournal?: () => Promise<void>): Promise<boolean>;
    readonly localCopy?: {
        readonly database: Database;
        readonly prefix: Uint8Array;
        releaseJournal?(): Promise<void>;
        onDamage?(error: GoetheError): void;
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
    emptyIfDamaged?: boolean | undefined;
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
    isReleased?: boolean | undefined;
    isResult?: boolean | undefined;
}
interface FeatureFacts {
    readonly bit: number;
    readonly content: string;
    readonly isReplicated: boolean;
    readonly isExported: boolean;
    readonly isOptional: boolean;
}
declare const table: {
    readonly attributes: {
        readonly bit: 1;
        readonly content: "events with a type, tags or metadata, cursors over several topics or with many gaps, or replayed dead letters";
        readonly isReplicated: true;
        readonly isExported: true;
        readonly isOptional: false;
    };
    readonly segments: {
        readonly bit: 2;
        readonly content: "large values in the folder `segments`";
        readonly isReplicated: false;
        readonly isExported: false;
        readonly isOptional: true;
    };
    readonly merges: {
        readonly bit: 4;
        readonly content: "merged blocks";
        readonly isReplicated: true;
        readonly isExported: false;
        readonly isOptional: true;
    };
    readonly packs: {
        readonly bit: 8;
        readonly content: "compressed copies of small blocks";
        readonly isReplicated: false;
        readonly isExported: false;
        readonly isOptional: true;
    };
    readonly schedules: {
        readonly bit: 16;
        readonly content: "scheduled events";
        readonly isReplicated: true;
        readonly isExported: true;
        readonly isOptional: false;
    };
};
type LogFeature = keyof typeof table;
declare const featureFacts: Readonly<Record<LogFeature, FeatureFacts>>;
declare const logFeatures: readonly LogFeature[];
declare const replicatedFormat: number;
declare function formatOf(features: readonly LogFeature[]): number;
declare function hasFeature(format: number, feature: LogFeature): boolean;
declare function featuresOf(format: number): LogFeature[];
type KeepFormat = {
    ask(feature: LogFeature): GoetheError | undefined;
}["ask"];
declare function holdFormat(allowed?: readonly LogFeature[]): KeepFormat;
interface ScheduleClock {
    earliest(): bigint | undefined;
    latest(): bigint;
}
interface EventLogOptions {
    durability?: "fsync" | "os" | undefined;
    index?: {
        interval?: Interval | undefined;
    };
    eventBytesMax?: number | undefined;
    queueBytesMax?: number | undefined;
    recentBytesMax?: number | undefined;
    cacheBytesMax?: number | undefined;
    clockBehindMs?: number | undefined;
    retentionIntervalMs?: number | undefined;
    readOnly?: boolean | (() => GoetheError) | undefined;
    keepFormat?: KeepFormat | undefined;
    clock?: Clock | undefined;
    retentionNow?: (() => bigint) | undefined;
    trustClock?: boolean | undefined;
    holdScheduled?: boolean | (() => boolean) | undefined;
    scheduleClock?: ScheduleClock | undefined;
}
interface CheckedOptions {
    durability: "fsync" | "os";
    intervalMs: number | undefined;
    eventBytesMax: number;
    queueBytesMax: number;
    recentBytesMax: number;
    cacheBytesMax: number;
    clockBehindNs: bigint;
    retentionIntervalMs: number;
    readOnly: (() => GoetheError) | undefined;
    keepFormat: KeepFormat;
    clock: Clock;
    retentionNow: () => bigint;
    trustClock: boolean;
    holdScheduled: boolean | (() => boolean);
    scheduleClock: ScheduleClock;
}
declare function checkLogOptions(options?: EventLogOptions): CheckedOptions;
export { featuresOf as $, LogEvent as L, GoetheError as M, abortedError as V, WaitingEvent as W, assert as X, bucketWidthOfText as Y, checkLogOptions as Z, featureFacts as _, formatOf as a0, hasFeature as a1, intervalMs as a2, intervalOfText as a3, logFeatures as a4, replicatedFormat as a5, onAbort as a6, unreachable as a7, errorCodes as aQ, holdFormat as aR, isGoetheError as aS, ArgumentError as ay, EventAttributes as f };
export type { AppendOptions as A, ByteSink as B, ConsistencyOptions as C, Database as D, EventLogOptions as E, Retention as F, TopicsOptions as G, ProjectionReport as H, ImportOptions as I, ReportOptions as J, LogBucket as K, NewEvent as N, BucketWidth as O, Payload as P, Interval as Q, Receipt as R, ScheduleEntry as S, TopicSelector as T, UnscheduleEntry as U, ScheduleOptions as a, ProjectionState as a8, FailedEvent as a9, ConsumerApi as aA, CursorOptions as aB, CursorsOptions as aC, EventPlace as aD, EventQueryItem as aE, Expectation as aF, GoetheErrorCode as aG, GoetheErrorDetails as aH, GoetheErrorOptions as aI, IdleOptions as aJ, ProducerSequence as aK, ProjectionError as aL, Redaction as aM, ReplayOptions as aN, ScheduleClock as aO, TransferProgress as aP, DatabaseSnapshot as aa, OperationOptions as ab, KeepFormat as ac, NackOptions as ad, TrimResult as ae, SegmentSpace as af, BucketStatus as ag, AppendAllOptions as ah, EventShape as ai, EventOf as aj, ConsumerOptions as ak, TopicDescription as al, HistogramOptions as am, HistogramBucket as an, CursorDescription as ao, ProjectionDescription as ap, TrimOptions as aq, RedactResult as ar, ReplayResult as as, VerifyOptions as at, VerifyStep as au, TransferResult as av, EventQuery as aw, ConflictingEvents as ax, ByteSinkWriter as az, ScheduledOptions as b, Durability as c, AppendConditions as d, AppendEntry as e, Consistency as g, DeadLetterOrigin as h, CursorApi as i, Position as j, AbortSignalLike as k, EventReference as l, EventReader as m, CursorPosition as n, CursorReadOptions as o, ParsedText as p, ExportOptions as q, Delivery as r, EventHandler as s, RunOptions as t, ReadTopics as u, ReadOptions as v, SeekOptions as w, LogFeature as x, ErasureOptions as y, RedactOptions as z };
