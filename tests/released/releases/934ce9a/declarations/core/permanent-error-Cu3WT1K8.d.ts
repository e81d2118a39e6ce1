import { O as ProjectionState, Q as FailedEvent, r as Delivery, F as NackOptions, G as PostponeOptions } from "./clock-FYc2PPrx.js";
import { R as ReadTopics, h as RuntimeAbortSignal, L as LogEvent, G as GoetheError } from "./errors-kJeBFqHA.js";
import { H as HistoryOptions } from "./history-api-Ba1ZxIZ1.js";
import { b as CheckedTopics } from "./collect-events-Bs0EddWX.js";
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
    report?: StoredReport | undefined;
    deltas?: DeltaChain | undefined;
}
interface DeltaChain {
    readonly count: number;
    readonly hash: number;
    readonly postponedAt: bigint;
}
declare class LazySignal {
    #private;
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
declare class PermanentError extends Error {
    name: string;
    constructor(message?: string, options?: {
        cause?: unknown;
    });
}
declare function isPermanent({ permanent, error }: NackOptions): boolean;
export { BaseDelivery as B, pointOfText as b, checkHistory as c, deliveryEndedError as d, PermanentError as f, isPermanent as i, barePoint as l, checkPoint as m, interruptedIdsOf as n, interruptedQuery as o, pointOfId as p, isDelayed as q, isPointText as r, textOfPoint as t };
export type { CursorRecord as C, DeliveryHolder as D, InheritedWork as I, Loss as L, MarkedRange as M, Point as P, RecordType as R, Span as S, WorkAhead as W, SettlingAction as a, CheckedHistory as e, SequenceRange as g, StoredReplays as h, StoredReport as j, StoredSpan as k, StoredQuery as s };
