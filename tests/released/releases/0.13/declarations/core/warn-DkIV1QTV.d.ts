import { M as ProjectionState, O as FailedEvent, D as Delivery, Q as NackOptions, V as PostponeOptions, W as HistoryOptions } from "./api-BDzZlhjq.js";
import { R as ReadTopics, f as RuntimeAbortSignal, L as LogEvent, a as EventAttributes, E as EventQuery, A as AbortSignalLike } from "./read-api-CKI4iON8.js";
import { G as GoetheError, a as GoetheErrorCode } from "./errors-DpqNbtks.js";
import { c as CheckedTopics } from "./collect-events-C3s3jfFS.js";
interface StoredQuery {
    readonly text: string;
    readonly waitMs: number;
}
declare function interruptedQuery(ids: Iterable<bigint>): StoredQuery;
declare function interruptedIdsOf(queries?: readonly StoredQuery[]): bigint[];
interface InheritedWork {
    readonly sources: readonly {
        readonly topics: string;
        readonly session: number;
    }[];
    readonly finished: readonly FinishedEvents[];
}
interface FinishedEvents {
    readonly topics: string;
    readonly except: readonly string[];
    readonly ranges: readonly FinishedRange[];
}
interface FinishedRange {
    readonly from: bigint;
    readonly toId: bigint;
}
interface PostponedRecord {
    storedAt: bigint;
    ranges: readonly {
        from: number;
        to: number;
        delayMs: number;
    }[];
}
interface WorkAhead {
    storedAt: bigint;
    open: number | undefined;
    spans: readonly StoredSpan[];
}
interface StoredSpan {
    to: bigint;
    attempts: number | undefined;
    acknowledged: number;
    delayMs: number;
    isOverdue?: true;
}
declare function isDelayed({ delayMs, isOverdue }: StoredSpan): boolean;
interface StoredReplays {
    readonly topic: string;
    readonly firstId: bigint;
    readonly ahead: WorkAhead;
}
interface SequenceRange {
    from: number;
    to: number;
    toId: bigint;
}
interface StoredReport {
    readonly name: string;
    readonly topics: ReadTopics;
    readonly version: number;
    readonly lastId: bigint;
    readonly state: ProjectionState;
    readonly query: string;
    readonly error: StoredError | undefined;
    readonly hasInstance: boolean;
}
interface StoredError {
    readonly at: bigint;
    readonly attempts: number;
    readonly message: string | undefined;
    readonly event: FailedEvent | undefined;
}
interface CursorRecord {
    id: bigint;
    sequence: number;
    updatedAt: bigint;
    session: number;
    hold: boolean;
    acknowledged: readonly SequenceRange[];
    attempts: ReadonlyMap<number, number>;
    deliveredTo: number;
    postponed?: PostponedRecord | undefined;
    ahead?: WorkAhead | undefined;
    replays?: readonly StoredReplays[] | undefined;
    queries?: readonly StoredQuery[] | undefined;
    workers?: number | undefined;
    inherited?: InheritedWork | undefined;
    paused?: true | undefined;
    loss?: CursorLoss | undefined;
    report?: StoredReport | undefined;
    deltas?: DeltaChain | undefined;
}
interface CursorLoss {
    readonly count: number;
    readonly at: bigint;
    readonly isReported: boolean;
}
interface DeltaChain {
    readonly count: number;
    readonly hash: number;
    readonly postponedAt: bigint;
}
type Listener = (reason: unknown) => void;
interface SignalSource {
    readonly signal: RuntimeAbortSignal;
}
declare class LazySignal {
    #private;
    static listen(source: SignalSource, listener: Listener): () => void;
    static reasonOf(source: SignalSource): unknown;
    get signal(): RuntimeAbortSignal;
    get isAborted(): boolean;
    abort(reason: unknown): void;
    protected onSignalRead?(): void;
}
type SettlingAction = {
    readonly action: "ack";
} | {
    readonly action: "postpone";
    readonly delayMs: number;
} | {
    readonly action: "nack";
    readonly delayMs: number | undefined;
    readonly error: string | undefined;
    readonly stack?: string | undefined;
    readonly permanent: true | undefined;
};
interface DeliveryHolder {
    ended(place: number, action?: SettlingAction): void;
}
declare abstract class BaseDelivery extends LazySignal implements Delivery {
    #private;
    readonly event: LogEvent;
    readonly attempt: number;
    readonly ack: () => Promise<void>;
    readonly nack: (options?: NackOptions) => Promise<void>;
    readonly postpone: (options: PostponeOptions) => Promise<void>;
    abstract readonly extend: () => void;
    constructor(event: LogEvent, attempt: number);
    abort(reason: unknown): void;
    giveUp(reason: GoetheError): void;
    holdIn(holder: DeliveryHolder, place: number): void;
    protected abstract settle(action: SettlingAction): Promise<void>;
}
declare function deliveryEndedError(): GoetheError;
type Redactor = (event: LogEvent) => LogEvent | undefined;
declare function isRedacted(attributes: EventAttributes | undefined): boolean;
interface CheckedHistory {
    readonly at: bigint | undefined;
    readonly includes: string | undefined;
    readonly of?: CheckedTopics | undefined;
}
declare function checkHistory(options?: HistoryOptions): CheckedHistory;
declare function checkPoint(option: string, text: unknown): string;
interface Point {
    readonly span: number;
    readonly name: string;
    readonly lastId: bigint;
    readonly changes: number | undefined;
    readonly edits: number;
}
declare function barePoint(lastId: bigint): Point;
declare function textOfPoint({ span, name, lastId, changes, edits }: Point): string;
declare function pointOfId(id: bigint): string;
declare function isPointText(text: string): boolean;
declare function pointOfText(text: string): Point | undefined;
interface Span {
    readonly number: number;
    readonly name: string;
    readonly afterId: bigint;
    readonly firstId: bigint;
    readonly changes: number;
    readonly edits: number;
    readonly loss: Loss | undefined;
}
interface Loss {
    readonly fromId: bigint;
    readonly hash: number;
}
interface MarkedRange {
    readonly topic: string;
    readonly firstId: bigint;
    readonly lastId: bigint;
}
type RecordType = "cursor" | "producer" | "waiting";
interface RetryApi {
    retryNow(topics: ReadTopics, consumer: string, options?: RetryNowOptions): Promise<RetryNowResult>;
}
interface RetryNowOptions {
    match?: EventQuery | undefined;
    id?: bigint | undefined;
    signal?: AbortSignalLike | undefined;
}
interface RetryNowResult {
    count: number;
}
declare class PermanentError extends Error {
    name: string;
    constructor(message?: string, options?: {
        cause?: unknown;
    });
}
declare function isPermanent({ permanent, error }: NackOptions): boolean;
type WarningCode = "GOETHE_ONE_AT_A_TIME" | "GOETHE_MISSING_TAG" | "GOETHE_SKIPS_DEAD_LETTERS" | "GOETHE_STARTS_ANEW" | "GOETHE_STARTED_ANEW" | "GOETHE_WAITS_FOR_WORKERS" | "GOETHE_NARROWER_MATCH" | "GOETHE_NO_DEAD_LETTER" | "GOETHE_FAILS_ON_REDACTED" | "GOETHE_BATCHES_PAUSE" | "GOETHE_LIMIT_DIFFERS" | "GOETHE_TOO_MANY_VALUES" | "GOETHE_EVENTS_LOST" | "GOETHE_HOLD_NOT_STORED" | "GOETHE_OLD_HOLD" | "GOETHE_PARTIAL_REBUILD" | "GOETHE_UNLOCKED_STORE" | "GOETHE_LOST_IN_JSON" | "GOETHE_TIME_MOVED" | "GOETHE_CLOCK_BEHIND" | "GOETHE_EVENT_AS_PAYLOAD" | "GOETHE_SEQUENCE_REUSED" | "GOETHE_REVERSED_PERIOD" | "GOETHE_STARTS_LATER" | "GOETHE_FUTURE_POSITION" | "GOETHE_NO_WILDCARD" | "GOETHE_UNREAD_TOPIC" | "GOETHE_COMMAND_ON_RETENTION" | "GOETHE_SHARED_CACHE" | "GOETHE_REDACTED_TAGS" | "GOETHE_MISLEADING_ZONE" | "GOETHE_INEXACT_DATA" | "GOETHE_SCHEMA_MISMATCH" | "GOETHE_NEWER_EVENT" | "GOETHE_RUN_ID_TAKEN" | "GOETHE_BUG_IN_STEP" | "GOETHE_UNDO_FAILING" | "GOETHE_RETRY_UNCHECKED" | "GOETHE_NOT_AWAITED" | "GOETHE_REPEATED_NAME" | "GOETHE_WORK_AFTER_CANCEL" | "GOETHE_WAIT_NOT_REACHED" | "GOETHE_RETURN_IN_REPLAY" | "GOETHE_EQUAL_WAITS" | "GOETHE_EVENT_BEFORE_REUSE" | "GOETHE_WAIT_SHARED" | "GOETHE_REUSED_RUN_ERASED" | "GOETHE_TRIGGER_OLD_EVENTS" | "GOETHE_TRIGGER_SHARED" | "GOETHE_RUNS_NOT_ERASED" | "GOETHE_SMALL_POOL" | "GOETHE_OLD_SCHEMA" | "GOETHE_LOG_REPLACED" | "GOETHE_BACKGROUND_FAILED" | "GOETHE_QUEUE_REPAIRED" | "GOETHE_SHARED_LOG" | "GOETHE_OTHER_USER" | "GOETHE_WEAK_LOCK" | "GOETHE_CORRECTED" | "GOETHE_UPKEEP_FAILED" | "GOETHE_OPTION_IGNORED" | "GOETHE_FAKE_TIMERS" | "GOETHE_LOST_QUOTES" | "GOETHE_UNSAFE_COMMAND";
interface WarnOptions {
    scope?: object | undefined;
    subject?: string | undefined;
    onWarning?: ((text: string) => void) | undefined;
}
declare function warn(code: WarningCode, message: string, options?: WarnOptions): void;
declare function emitWarning(code: WarningCode | GoetheErrorCode, message: string): void;
declare function warningText(code: WarningCode, message: string): string;
declare function warnOnce(onWarning?: (text: string) => void, scope?: object): (text: string) => void;
declare function silenceWarnings(...codes: WarningCode[]): () => void;
declare function excuse(code: WarningCode, subject: string): () => void;
declare function isExcused(code: WarningCode, subject: string): boolean;
declare function isSilenced(code: WarningCode): boolean;
declare function isFirstCheck(code: WarningCode, scope: object, subject: string): boolean;
export { excuse as A, BaseDelivery as B, interruptedIdsOf as E, interruptedQuery as F, isDelayed as G, isExcused as H, isFirstCheck as J, isPointText as K, isRedacted as N, silenceWarnings as O, checkHistory as c, deliveryEndedError as d, emitWarning as e, isSilenced as f, pointOfText as g, warnOnce as h, isPermanent as i, warningText as j, PermanentError as n, pointOfId as p, textOfPoint as t, warn as w, barePoint as y, checkPoint as z };
export type { CursorRecord as C, DeliveryHolder as D, InheritedWork as I, Loss as L, MarkedRange as M, Point as P, StoredQuery as Q, RetryNowOptions as R, Span as S, WarnOptions as W, SettlingAction as a, Redactor as b, WorkAhead as k, RecordType as l, CheckedHistory as m, RetryApi as o, RetryNowResult as q, SequenceRange as r, StoredReplays as s, StoredReport as u, StoredSpan as v, WarningCode as x };
