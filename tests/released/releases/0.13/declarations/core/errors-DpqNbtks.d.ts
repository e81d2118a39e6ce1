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
    readonly GOETHE_FORBIDDEN: "The caller lacks a required permission; ask the operator of the server for it.";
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
    isBucketTaken?: boolean;
    service?: "bucket" | "postgres";
    hasNoLog?: boolean;
    hasAdvice?: boolean;
    needsNewerServer?: boolean;
    issues?: readonly SchemaIssue[];
}
interface SchemaIssue {
    readonly message: string;
    readonly path: readonly (string | number)[];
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
    readonly issues?: readonly SchemaIssue[];
    constructor(message?: string, options?: {
        cause?: unknown;
        issues?: readonly SchemaIssue[] | undefined;
    });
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
export { ArgumentError as A, GoetheError as G, abortedError as b, assert as c, closedError as f, copyOfError as g, damageError as h, damagedRangeOf as i, errorCodes as j, isGoetheError as k, topicNotFoundError as t, unreachable as u };
export type { DamagedRange as D, SchemaIssue as S, GoetheErrorCode as a, GoetheErrorDetails as d, GoetheErrorOptions as e };
