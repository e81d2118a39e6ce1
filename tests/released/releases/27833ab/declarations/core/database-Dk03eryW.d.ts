interface AbortSignalLike {
    readonly aborted: boolean;
    readonly reason?: unknown;
    addEventListener(type: "abort", listener: () => void, options?: {
        once?: boolean;
    }): void;
    removeEventListener(type: "abort", listener: () => void): void;
}
declare function onAbort(signal: AbortSignalLike, callback: () => void): () => void;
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
interface Occurrence {
    readonly key: string;
    readonly at: string;
    readonly lastAt: string;
}
declare class EventAttributes {
    #private;
    readonly type: string | undefined;
    readonly tags: readonly string[];
    readonly metadataJson: string | undefined;
    constructor(type: string | undefined, tags: readonly string[], metadataJson: string | undefined);
    get storedTags(): readonly string[];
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
    get metadata(): Readonly<{
        [name: string]: unknown;
        deadLetter?: DeadLetterOrigin;
        occurrence?: Occurrence;
    }> | undefined;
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
    from?: Position | {
        readonly before: bigint;
    } | undefined;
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
    readonly mayBeTorn?: boolean;
    close(): Promise<void>;
}
interface SeekOptions extends ConsistencyOptions {
    nearest?: "next" | "previous" | "closest" | undefined;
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
    readonly GOETHE_DIVERGED: "The log lacks writes that its bucket or a backup has; choose which history to keep.";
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
    idempotencyKey?: string;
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
interface ImmediateAccess<Operation> {
    getNow?(keys: readonly Uint8Array[], borrows?: boolean, checked?: Uint8Array): (Uint8Array | undefined)[] | undefined;
    partsOf?(value: Uint8Array): ((from: number, to: number) => Uint8Array | undefined) | undefined;
    writeNow?(operations: readonly Operation[], sync: boolean): boolean;
    nextTurn?(wasLone: boolean): Promise<void> | undefined;
    dueTurn?(): Promise<void> | undefined;
}
interface OwnFiles {
    onFailure?(listener: (error: GoetheError) => void): () => void;
    checkPlace?(): void;
    checkTables?(): Promise<void>;
    verifyFiles?(): AsyncIterable<{
        file: string;
        message: string;
        isFatal: boolean;
    }>;
}
interface Segments {
    readonly space?: SegmentSpace | undefined;
    readonly lacksSegments?: boolean | undefined;
    sync?(): Promise<void>;
    compress?(content: Uint8Array): Promise<Uint8Array>;
    uncompress?(bytes: Uint8Array): Promise<Uint8Array | undefined>;
    erase?(releaseJournal?: () => Promise<void>): Promise<boolean>;
}
interface SegmentSpace {
    bytes: number;
    usedBytes: number;
    reclaimedBytes: number;
    damaged: number;
}
interface Replica<Local> {
    confirm?(): Promise<void>;
    readonly localCopy?: {
        readonly database: Local;
        readonly prefix: Uint8Array;
        releaseJournal?(): Promise<void>;
        onDamage?(error: GoetheError): void;
    };
}
interface BucketCopy {
    readonly bucket?: LogBucket | undefined;
    beginClose?(): void;
    whenReplaced?(listener: (reason: GoetheError) => Promise<void>): void;
    readonly isOffline?: boolean;
    readonly removeLocally?: ((keys: readonly Uint8Array[]) => Promise<void>) | undefined;
}
interface Item {
    readonly types: readonly {
        readonly text: string;
    }[] | undefined;
    readonly tags: readonly {
        readonly text: string;
    }[];
}
declare class QueryTree {
    #private;
    constructor(items: readonly Item[]);
    matches(type: string | undefined, tags: readonly string[]): boolean;
}
interface Term {
    readonly text: string;
    readonly bytes: Uint8Array;
}
interface QueryTerms {
    readonly types: readonly Term[] | undefined;
    readonly tags: readonly Term[];
}
interface CheckedQuery {
    readonly items: readonly QueryTerms[];
    readonly tree?: () => QueryTree;
}
declare function checkQuery(match: EventQuery | undefined): CheckedQuery | undefined;
declare function itemsOf({ items }: CheckedQuery): EventQueryItem[];
interface IndexedEvents {
    eventIndex?(prefix: Uint8Array): EventIndex | undefined;
}
interface EventIndex {
    readonly builtBlocks: number | undefined;
    find(search: EventSearch): FoundEvents | undefined | Promise<FoundEvents | undefined>;
    findNow(search: EventSearch): FoundEvents | undefined;
}
interface EventSearch {
    readonly topic: string | undefined;
    readonly items: readonly QueryTerms[] | undefined;
    readonly from: bigint;
    readonly reverse: boolean;
    readonly limit: number;
    readonly withBytes: boolean;
}
interface FoundEvents {
    readonly hits: readonly Hit[];
    readonly next: bigint | undefined;
}
interface Hit {
    readonly id: bigint;
    readonly blockId: bigint;
    readonly topicCode: bigint;
    readonly bytes: Uint8Array | undefined;
}
interface Database extends ImmediateAccess<ByteOperation>, IndexedEvents, OwnFiles, Segments, Replica<Database>, BucketCopy {
    readonly supports: DatabaseFeatures;
    readonly status: string;
    open(): Promise<void>;
    close(): Promise<void>;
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
    approximateSize?(start: Uint8Array, end: Uint8Array, options: EncodingOptions): Promise<number>;
    compactRange?(start: Uint8Array, end: Uint8Array, options: EncodingOptions & {
        erases?: boolean;
    }): Promise<void>;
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
export { GoetheError as G, errorCodes as I, isGoetheError as J, LogEvent as L, EventAttributes as e, itemsOf as j, abortedError as n, assert as o, checkQuery as p, onAbort as q, ArgumentError as s, unreachable as u };
export type { AbortSignalLike as A, BucketStatus as B, ConsistencyOptions as C, Database as D, EventShape as E, FoundEvents as F, Hit as H, OperationOptions as O, Position as P, ReadTopics as R, SeekOptions as S, TopicSelector as T, ReadOptions as a, EventReader as b, EventOf as c, EventQuery as d, CheckedQuery as f, LogBucket as g, EventIndex as h, EventSearch as i, DatabaseSnapshot as k, Consistency as l, DeadLetterOrigin as m, SegmentSpace as r, EventQueryItem as t, GoetheErrorCode as v, GoetheErrorDetails as w, GoetheErrorOptions as x, Occurrence as y, Redaction as z };
