interface AbortSignalLike {
    readonly aborted: boolean;
    readonly reason?: unknown;
    addEventListener(type: "abort", listener: () => void, options?: {
        once?: boolean;
    }): void;
    removeEventListener(type: "abort", listener: () => void): void;
}
type RuntimeAbortSignal = typeof globalThis extends {
    AbortSignal: {
        prototype: infer Signal;
    };
} ? Signal : AbortSignalLike;
declare function onAbort(signal: AbortSignalLike, callback: () => void): () => void;
declare function unlessAborted<Value>(pending: Promise<Value>, signal: AbortSignalLike): Promise<Value>;
interface DeadLetterOrigin {
    readonly topic: string;
    readonly id: string;
    readonly sequence: number;
    readonly consumer: string;
    readonly attempts: number;
    readonly consumerTopics?: string | undefined;
    readonly error?: string | undefined;
    readonly stack?: string | undefined;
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
    readonly GOETHE_ABORTED: "The AbortSignal of the call fired, and its reason is the cause; or the transaction of the call was rolled back.";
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
declare function closedError(): GoetheError;
declare function topicNotFoundError(topic: string): GoetheError;
declare function damageError(problem: string, options?: GoetheErrorOptions): GoetheError;
declare function copyOfError({ code, message, cause, details }: GoetheError): GoetheError;
interface DamagedRange {
    readonly topic: string;
    readonly firstSequence: number;
    readonly lastSequence: number;
    readonly firstId: bigint;
    readonly lastId: bigint;
}
declare function damagedRangeOf(error: unknown): DamagedRange | undefined;
declare function unreachable(value: never): never;
declare function assert(condition: boolean, invariant: string): asserts condition;
export { GoetheError as G, LogEvent as L, EventAttributes as e, ArgumentError as i, abortedError as k, assert as l, onAbort as o, closedError as r, copyOfError as s, damageError as t, unreachable as u, damagedRangeOf as v, errorCodes as w, isGoetheError as x, topicNotFoundError as y, unlessAborted as z };
export type { AbortSignalLike as A, ConsistencyOptions as C, DeadLetterOrigin as D, EventShape as E, Occurrence as O, Position as P, ReadTopics as R, SeekOptions as S, TopicSelector as T, ReadOptions as a, EventReader as b, EventOf as c, EventQuery as d, EventQueryItem as f, GoetheErrorCode as g, RuntimeAbortSignal as h, Consistency as j, DamagedRange as m, GoetheErrorDetails as n, GoetheErrorOptions as p, Redaction as q };
