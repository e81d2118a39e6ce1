import { E as EventQuery, R as ReadTopics, d as TimeInput, T as TemporalTime, A as AbortSignalLike, k as CursorStart, L as LogEvent, f as RuntimeAbortSignal, e as PositionInput, D as DisposableReader, l as ConsistencyOptions, B as Bytes, a as EventAttributes, c as TopicSelector, h as EventShape, g as ReadOptions, j as EventOf, S as SeekOptions } from "./read-api-CKI4iON8.js";
import { G as GoetheError } from "./errors-DpqNbtks.js";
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
    readonly at?: Date | TemporalTime | undefined;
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
    time?: TimeInput | undefined;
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
    from?: CursorStart | undefined;
    inheritProgress?: boolean | undefined;
    hold?: boolean | undefined;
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
    lastAttemptAlone?: boolean | undefined;
    aloneMs?: number | undefined;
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
    startTogether?: boolean | undefined;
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
type CommittedEvent = EventReference | {
    readonly id: string;
    readonly sequence: number;
};
interface CursorOptions {
    from?: CursorStart | undefined;
    match?: EventQuery | undefined;
    hold?: boolean | undefined;
}
interface CursorReadOptions {
    from?: PositionInput | undefined;
    until?: TimeInput | undefined;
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
    read(options?: CursorReadOptions): DisposableReader;
    commit(event: CommittedEvent): Promise<void>;
    seek(position: CursorStart): Promise<void>;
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
    lost?: number;
    lastLostAt?: Date;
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
interface HistoryOptions {
    at?: bigint | undefined;
    includes?: string | undefined;
    of?: ReadTopics | undefined;
}
interface HistoryResult {
    point: string;
    includes: boolean | undefined;
    removals?: string | undefined;
}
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
    since?: TimeInput | undefined;
    until?: TimeInput | undefined;
    from?: TimeInput | undefined;
    to?: TimeInput | undefined;
    interval?: BucketWidth | undefined;
    timeZone?: string | undefined;
}
interface HistogramBucket {
    start: Date;
    count: number;
    bytes: number;
}
interface TrimOptions {
    before: TimeInput | number;
}
interface DeleteTopicOptions {
    lastId?: bigint | undefined;
    ifUnused?: boolean | undefined;
}
type DeleteTopicArgument = DeleteTopicOptions & {
    readonly toFixed?: unknown;
};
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
    file?: string;
    message: string;
};
interface RedactOptions {
    match: EventQuery;
    reason: string;
    keepTags?: readonly string[] | undefined;
    dryRun?: boolean | undefined;
    onWarning?: ((message: string) => void) | undefined;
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
    since?: string | undefined;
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
    point?: string;
    lackingTopics?: string[];
}
interface WaitingFields {
    topic: string;
    key: string;
    at: Date;
    position: string;
    payload: Uint8Array;
    attributes: EventAttributes | undefined;
    unless: ConflictingEvents | undefined;
    recurrence?: Recurrence | undefined;
}
declare class WaitingEvent {
    readonly topic: string;
    readonly key: string;
    readonly at: Date;
    readonly position: string;
    readonly type: string | undefined;
    readonly tags: readonly string[];
    readonly payload: Bytes;
    readonly unless: ConflictingEvents | undefined;
    readonly recurrence: Recurrence | undefined;
    readonly attributes: EventAttributes | undefined;
    constructor({ topic, key, at, position, payload, attributes, unless, recurrence, }: WaitingFields);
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
interface EventLogApi {
    append(topic: string, payloads: Payload | NewEvent | readonly (Payload | NewEvent)[], options?: AppendOptions): Promise<Receipt>;
    appendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): Promise<Receipt[]>;
    schedule(topic: string, event: Payload | NewEvent, options: ScheduleOptions): Promise<void>;
    unschedule(topic: string, key: string): Promise<void>;
    scheduled(topics: TopicSelector, options?: ScheduledOptions): Promise<WaitingEvent[]>;
    runScheduled(topic: string, position: string): Promise<RunOutcome>;
    read<Shape extends EventShape = never>(topics: ReadTopics, options?: ReadOptions): DisposableReader<EventOf<Shape>>;
    seek(topics: ReadTopics, position: PositionInput, options?: SeekOptions): Promise<LogEvent | undefined>;
    cursor(topics: ReadTopics, consumer: string, options?: CursorOptions): CursorApi;
    consumer(topics: ReadTopics, consumer: string, options?: ConsumerOptions): ConsumerApi;
    replayDeadLetters(topic: string, options?: ReplayOptions): Promise<ReplayResult>;
    settleDeadLetter(topic: string, id: bigint, action: DeadLetterAction): Promise<boolean>;
    describeConsumer(topics: ReadTopics, consumer: string, options?: DescribeConsumerOptions): Promise<ConsumerDescription>;
    pauseConsumer(topics: ReadTopics, consumer: string): Promise<void>;
    resumeConsumer(topics: ReadTopics, consumer: string): Promise<void>;
    setHold(topics: ReadTopics, consumer: string, hold: boolean): Promise<boolean>;
    topics(options?: TopicsOptions): Promise<string[]>;
    describe(topic: string, options?: ConsistencyOptions): Promise<TopicDescription>;
    histogram(topics: TopicSelector, options?: HistogramOptions): Promise<HistogramBucket[]>;
    cursors(options?: CursorsOptions): Promise<CursorDescription[]>;
    projections(): Promise<ProjectionDescription[]>;
    reportProjection(topics: ReadTopics, name: string, report: ProjectionReport | null, options?: ReportOptions): Promise<void>;
    trim(topic: string, options: TrimOptions): Promise<TrimResult>;
    redact(topics: TopicSelector, options: RedactOptions): Promise<RedactResult>;
    waitForErasure(options?: ErasureOptions): Promise<void>;
    setRetention(topic: string, retention: Retention | null): Promise<void>;
    deleteTopic(topic: string, options?: DeleteTopicArgument): Promise<void>;
    history(options?: HistoryOptions): Promise<HistoryResult>;
    verify(options?: VerifyOptions): AsyncIterableIterator<VerifyStep>;
    exportTo(sink: ByteSink, options?: ExportOptions): Promise<TransferResult>;
    importFrom(source: AsyncIterable<Uint8Array>, options?: ImportOptions): Promise<TransferResult>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
type BasicLogApi = Omit<EventLogApi, "verify" | "exportTo" | "importFrom">;
export { WaitingEvent as a2, bucketWidthOfText as a3, intervalMs as a4, intervalOfText as a5 };
export type { ReplayOptions as $, AppendOptions as A, BasicLogApi as B, ConsumerApi as C, Delivery as D, EventLogApi as E, ExportOptions as F, ImportOptions as G, ByteSink as H, Interval as I, ErasureOptions as J, RedactOptions as K, TopicsOptions as L, ProjectionState as M, NewEvent as N, FailedEvent as O, ParsedText as P, NackOptions as Q, RunOptions as R, ScheduleEntry as S, TrimOptions as T, UnscheduleEntry as U, PostponeOptions as V, HistoryOptions as W, DescribeConsumerOptions as X, Expectation as Y, ProducerSequence as Z, Recurrence as _, EventHandler as a, DeadLetterAction as a0, BucketWidth as a1, HistogramOptions as a6, CursorDescription as a7, HistogramBucket as a8, ConsumerBacklog as a9, ProjectionDescription as aa, TransferProgress as ab, TransferResult as ac, ByteSinkWriter as ad, ConsumerDescription as ae, ConsumerLimit as af, ConsumerLimitEach as ag, DelayedEvent as ah, DeleteTopicArgument as ai, EventPlace as aj, HistoryResult as ak, LimitDescription as al, LimitEachDescription as am, ProjectionError as an, RedactResult as ao, ReplayResult as ap, RunOutcome as aq, RunningEvent as ar, TopicDescription as as, VerifyOptions as at, VerifyStep as au, IdleOptions as b, CloseConsumerOptions as c, ConsumerOptions as d, CursorOptions as e, CommittedEvent as f, EventReference as g, Payload as h, ScheduleOptions as i, ScheduledOptions as j, AppendConditions as k, IdempotencyOptions as l, AppendEntry as m, AppendAllOptions as n, Retention as o, ProjectionReport as p, ReportOptions as q, Receipt as r, TrimResult as s, DeleteTopicOptions as t, ConflictingEvents as u, Durability as v, CursorsOptions as w, CursorApi as x, CursorPosition as y, CursorReadOptions as z };
