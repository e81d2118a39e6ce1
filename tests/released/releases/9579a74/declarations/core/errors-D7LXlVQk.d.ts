interface AbortSignalLike {
    readonly aborted: boolean;
    readonly reason?: unknown;
    addEventListener(type: "abort", listener: () => void, options?: {
        once?: boolean;
    }): void;
    removeEventListener(type: "abort", listener: () => void): void;
}
type Durability = "memory" | "os" | "fsync";
type Expectation = "empty" | bigint | number;
interface ProducerSequence {
    id: string;
    sequence: number;
}
interface AppendConditions {
    expect?: Expectation | undefined;
    producer?: ProducerSequence | undefined;
    time?: Date | bigint | undefined;
}
interface AppendOptions extends AppendConditions {
    signal?: AbortSignalLike | undefined;
}
interface AppendEntry extends AppendConditions {
    topic: string;
    payloads: Uint8Array | readonly Uint8Array[];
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
declare class LogEvent {
    readonly id: bigint;
    readonly sequence: number;
    readonly topic: string;
    readonly payload: Uint8Array;
    constructor(id: bigint, sequence: number, topic: string, payload: Uint8Array);
    get time(): Date;
    text(): string;
    json<T = unknown>(): T;
}
type TopicSelector = string | {
    readonly prefix: string;
};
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
    from?: Position | undefined;
    to?: bigint | Date | undefined;
    reverse?: boolean | undefined;
    limit?: number | undefined;
    follow?: boolean | undefined;
    signal?: AbortSignalLike | undefined;
}
interface EventReader extends AsyncIterable<LogEvent> {
    [Symbol.asyncIterator](): AsyncIterableIterator<LogEvent>;
    batches(): AsyncIterableIterator<LogEvent[]>;
    toArray(): Promise<LogEvent[]>;
}
interface SeekOptions extends ConsistencyOptions {
    nearest?: "next" | "previous" | "closest" | undefined;
}
interface ConsumerOptions {
    from?: Exclude<Position, {
        cursor: string;
    }> | undefined;
    maxInFlight?: number | undefined;
    ackTimeoutMs?: number | undefined;
    maxAttempts?: number | undefined;
    deadLetter?: string | undefined;
    signal?: AbortSignalLike | undefined;
}
interface ConsumerApi extends AsyncIterable<Delivery> {
    readonly topic: string;
    readonly consumer: string;
    [Symbol.asyncIterator](): AsyncIterableIterator<Delivery>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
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
}
interface EventReference {
    readonly id: bigint;
    readonly sequence: number;
}
interface CursorOptions {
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
}
type Interval = `${number}${"m" | "h" | "d" | "w"}`;
declare function intervalMs(interval: Interval): number;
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
    interval?: Interval | "month" | "year" | undefined;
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
    keyspace: "events" | "commits" | "index" | "cursors" | "topics" | "producers" | "meta";
    topic: string | undefined;
    key: string;
    message: string;
};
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
interface Database {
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
    confirm?(): Promise<void>;
}
interface DatabaseFeatures {
    readonly encodings: {
        readonly view?: boolean;
        readonly buffer?: boolean;
    };
    readonly permanence?: boolean;
    readonly explicitSnapshots?: boolean;
    readonly createIfMissing?: boolean;
    readonly orderedBatches?: boolean;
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
    write(options: {
        sync: boolean;
    }): Promise<void>;
    close(): Promise<void>;
}
interface OperationOptions extends EncodingOptions {
    sublevel?: Database | undefined;
}
interface WrittenOperation {
    type: string;
    encodedKey?: unknown;
    encodedValue?: unknown;
}
type GoetheErrorCode = keyof typeof errorCodes;
declare const errorCodes: {
    readonly GOETHE_ABORTED: "The AbortSignal that was passed in fired; its reason is the cause.";
    readonly GOETHE_ALREADY_COMMITTED: "The cursor is already at or past this event; use seek() to go back on purpose.";
    readonly GOETHE_CANCELLED: "The server ended this call, because it stops or was told to; try again.";
    readonly GOETHE_CLOSED: "The log, cursor or consumer was closed; open it again.";
    readonly GOETHE_CONFLICT: "The topic is not at the expected event; read what came since, decide again, retry.";
    readonly GOETHE_CORRUPT: "Stored bytes are not what was written; run verify() and restore from a backup.";
    readonly GOETHE_DEADLINE: "No answer came in time. Whether it was done is unknown; an append may be repeated safely.";
    readonly GOETHE_DELIVERY_EXPIRED: "The delivery timed out or its consumer closed, and the event went to another instance.";
    readonly GOETHE_EVENT_NOT_FOUND: "The topic has no such event; commit events that were read from it.";
    readonly GOETHE_EVENT_TOO_LARGE: "The payload is larger than eventBytesMax; store it elsewhere and refer.";
    readonly GOETHE_FENCED: "Somebody else took this cursor over; read again to take it back.";
    readonly GOETHE_FORBIDDEN: "This identity has no right to do that; ask whoever gives out rights.";
    readonly GOETHE_FORMAT: "The store was written by a format that this version does not know; upgrade.";
    readonly GOETHE_IMPORT_INCOMPLETE: "An import stopped half-way; run importFrom() with the same export again.";
    readonly GOETHE_INTERNAL: "A defect of Goethe itself; the server wrote more about it into its log.";
    readonly GOETHE_INVALID_ARGUMENT: "The server was sent something that it does not take; correct the call.";
    readonly GOETHE_INVALID_STORE: "The store cannot hold an event log, or could not be opened.";
    readonly GOETHE_LIMIT: "More was asked than a limit allows; try again after the delay that is given.";
    readonly GOETHE_LOCKED: "The store is already open as an event log; use that one, or close it first.";
    readonly GOETHE_NOT_EMPTY: "An export can only be restored into an empty log or continue its own import.";
    readonly GOETHE_NOT_LEADER: "Another instance leads: writes and linearizable reads go there. Its address is given.";
    readonly GOETHE_OPERATION: "An operation passed along with a cursor commit is not a valid one.";
    readonly GOETHE_OUTCOME_UNKNOWN: string;
    readonly GOETHE_PRODUCER_SEQUENCE: "A producer left out a sequence, or repeated one whose result is no longer remembered.";
    readonly GOETHE_READ_FAILED: "The store could not be read; the cause tells why.";
    readonly GOETHE_READ_ONLY: "The log takes no writes for the time being; the message tells why.";
    readonly GOETHE_TIME_IN_FUTURE: "The time of an imported event lies ahead of the clock, so that ids would run ahead for good.";
    readonly GOETHE_TOPIC_NOT_FOUND: "No event was ever appended to this topic.";
    readonly GOETHE_UNAUTHENTICATED: "No valid token or certificate was presented; present one.";
    readonly GOETHE_UNAVAILABLE: "The server cannot be reached; nothing was done, or only what may be repeated.";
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
    readonly name = "GoetheError";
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
export { type ProducerSequence as $, type AppendConditions as A, type ByteSink as B, type ConsistencyOptions as C, type Database as D, type ExportOptions as E, type AbortSignalLike as F, GoetheError as G, type HistogramOptions as H, type ImportOptions as I, ArgumentError as J, type ByteSinkWriter as K, LogEvent as L, type ConsumerApi as M, type CursorOptions as N, type CursorsOptions as O, type Position as P, type Delivery as Q, type ReadOptions as R, type SeekOptions as S, type TopicSelector as T, type EventPlace as U, type VerifyOptions as V, type Expectation as W, type GoetheErrorCode as X, type GoetheErrorDetails as Y, type GoetheErrorOptions as Z, type NackOptions as _, type AppendEntry as a, type TransferProgress as a0, errorCodes as a1, isGoetheError as a2, type DatabaseSnapshot as a3, type OperationOptions as a4, type Consistency as b, type ConsumerOptions as c, type Retention as d, type TopicsOptions as e, type Interval as f, abortedError as g, assert as h, intervalMs as i, type CursorApi as j, type CursorReadOptions as k, type EventReader as l, type EventReference as m, type CursorPosition as n, type Receipt as o, type TrimResult as p, type Durability as q, type AppendOptions as r, type AppendAllOptions as s, type TopicDescription as t, unreachable as u, type HistogramBucket as v, type CursorDescription as w, type TrimOptions as x, type VerifyStep as y, type TransferResult as z };
