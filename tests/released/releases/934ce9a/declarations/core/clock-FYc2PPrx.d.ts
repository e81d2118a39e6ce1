import { d as EventQuery, R as ReadTopics, A as AbortSignalLike, P as Position, L as LogEvent, h as RuntimeAbortSignal, b as EventReader, C as ConsistencyOptions } from "./errors-kJeBFqHA.js";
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
    readonly cron?: string | undefined;
    readonly timeZone?: string | undefined;
    readonly everyMs?: number | undefined;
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
interface IdempotencyOptions {
    idempotencyKey?: string | undefined;
    fingerprint?: string | undefined;
}
interface AppendOptions extends AppendConditions, IdempotencyOptions {
    signal?: AbortSignalLike | undefined;
}
interface AppendEntry extends AppendConditions {
    topic: string;
    payloads: Payload | NewEvent | readonly (Payload | NewEvent)[];
}
interface AppendAllOptions extends IdempotencyOptions {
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
    inheritProgress?: boolean | undefined;
    onWarning?: ((message: string) => void) | undefined;
    maxInFlight?: number | undefined;
    ackTimeoutMs?: number | undefined;
    retryDelayMs?: number | undefined;
    retryDelayMsMax?: number | undefined;
    delayFirstRetry?: boolean | undefined;
    limit?: ConsumerLimit | undefined;
    limitEach?: ConsumerLimitEach | undefined;
    priority?: number | undefined;
    maxAttempts?: number | undefined;
    deadLetter?: string | undefined;
    signal?: AbortSignalLike | undefined;
}
interface ConsumerLimit {
    name: string;
    concurrency?: number | undefined;
    count?: number | undefined;
    perMs?: number | undefined;
}
interface ConsumerLimitEach {
    by: string;
    concurrency?: number | undefined;
    count?: number | undefined;
    perMs?: number | undefined;
}
interface ConsumerApi extends AsyncIterable<Delivery> {
    readonly topic: string;
    readonly consumer: string;
    [Symbol.asyncIterator](): AsyncIterableIterator<Delivery>;
    run(handler: EventHandler, options?: RunOptions): Promise<void>;
    idle(options?: IdleOptions): Promise<void>;
    close(options?: CloseConsumerOptions): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
type EventHandler = {
    handle(event: LogEvent, delivery: Delivery): unknown;
}["handle"];
interface CloseConsumerOptions {
    timeoutMs?: number | undefined;
}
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
    readonly signal: RuntimeAbortSignal;
    ack(): Promise<void>;
    nack(options?: NackOptions): Promise<void>;
    postpone(options: PostponeOptions): Promise<void>;
    extend(): void;
}
interface PostponeOptions {
    delayMs: number;
}
interface NackOptions {
    delayMs?: number | undefined;
    error?: unknown;
    permanent?: boolean | undefined;
}
interface DescribeConsumerOptions {
    limit?: number | undefined;
    backlog?: boolean | undefined;
}
interface ConsumerDescription {
    instances: number;
    running: RunningEvent[];
    paused?: true;
    limit?: LimitDescription;
    delayed: DelayedEvent[];
    handled?: {
        from: number;
        to: number;
    }[];
    backlog?: ConsumerBacklog;
}
interface ConsumerBacklog {
    waiting: {
        topic: string;
        id: bigint;
        sequence: number;
    }[];
    limitEach?: LimitEachDescription;
}
interface LimitEachDescription {
    by: string;
    concurrency?: number;
    count?: number;
    perMs?: number;
    busiest: {
        value: string;
        running: number;
        waiting: number;
    }[];
    isPartial?: true;
}
interface RunningEvent {
    topic: string;
    id: bigint;
    sequence: number;
    attempt: number;
    startedAt: Date;
}
interface LimitDescription {
    name: string;
    concurrency?: number;
    count?: number;
    perMs?: number;
    priority: number;
    running: number;
}
interface DelayedEvent {
    topic: string;
    id: bigint;
    sequence: number;
    attempts: number;
    nextAttemptAt: Date;
    error?: string;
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
    isLagPartial?: true;
    waiting?: number;
    isWaitingPartial?: true;
    oldestWaitingAt?: Date;
    hold: boolean;
    acknowledgedAhead: number;
    inFlight?: number;
    retrying?: number;
    postponed?: number;
    running?: number;
    paused?: true;
    limit?: LimitDescription;
    failed?: number;
    lastDeadLetter?: {
        topic: string;
        sequence: number;
    };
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
    refused?: {
        count: number;
        reason: string;
    };
}
type DeadLetterAction = "retry" | "discard";
interface ScheduledOptions extends ConsistencyOptions {
    key?: string | undefined;
    after?: string | undefined;
    limit?: number | undefined;
}
interface Recurrence {
    readonly cron?: string | undefined;
    readonly timeZone?: string | undefined;
    readonly everyMs?: number | undefined;
}
type RunOutcome = "appended" | "skipped" | "gone";
type ParsedText<Value> = {
    readonly value: Value;
} | {
    readonly expected: string;
};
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
    readonly instance?: {
        readonly id: string;
        readonly isRunning: boolean;
        readonly isHeartbeat?: boolean | undefined;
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
    isRunning?: boolean;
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
interface Clock {
    now(): bigint;
    elapsedMs?(): number;
    setTimer(callback: () => void, delayMs: number, kind?: "background"): () => void;
}
declare function nanoseconds(date: Date): bigint;
declare function dateOf(nanosecondsSinceEpoch: bigint): Date;
declare function elapsedMsOf(clock: Clock): () => number;
declare function systemClock(): Clock;
export { dateOf as T, elapsedMsOf as V, nanoseconds as W, systemClock as a3 };
export type { LimitDescription as $, AppendOptions as A, IdempotencyOptions as B, Clock as C, DeadLetterAction as D, EventHandler as E, NackOptions as F, PostponeOptions as G, Expectation as H, IdleOptions as I, ProducerSequence as J, Durability as K, CursorPosition as L, CursorReadOptions as M, NewEvent as N, ProjectionState as O, Payload as P, FailedEvent as Q, Receipt as R, ScheduleOptions as S, UnscheduleEntry as U, ConsumerBacklog as X, ConsumerLimit as Y, ConsumerLimitEach as Z, DelayedEvent as _, AppendEntry as a, LimitEachDescription as a0, ProjectionError as a1, RunningEvent as a2, AppendAllOptions as b, ScheduledOptions as c, RunOutcome as d, CursorOptions as e, CursorApi as f, ConsumerOptions as g, ConsumerApi as h, ReplayOptions as i, ReplayResult as j, DescribeConsumerOptions as k, ConsumerDescription as l, CursorsOptions as m, CursorDescription as n, ProjectionDescription as o, ProjectionReport as p, ReportOptions as q, Delivery as r, RunOptions as s, CloseConsumerOptions as t, EventReference as u, ParsedText as v, ConflictingEvents as w, Recurrence as x, ScheduleEntry as y, AppendConditions as z };
