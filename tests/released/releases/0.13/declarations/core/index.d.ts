import { g as EventReference, v as Durability, ak as HistoryResult, r as Receipt, o as Retention, al as LimitDescription, D as Delivery, x as CursorApi, z as CursorReadOptions, f as CommittedEvent, y as CursorPosition, w as CursorsOptions, J as ErasureOptions, E as EventLogApi, h as Payload, N as NewEvent, A as AppendOptions, m as AppendEntry, n as AppendAllOptions, i as ScheduleOptions, j as ScheduledOptions, a2 as WaitingEvent, aq as RunOutcome, d as ConsumerOptions, L as TopicsOptions, as as TopicDescription, a6 as HistogramOptions, a8 as HistogramBucket, a7 as CursorDescription, aa as ProjectionDescription, p as ProjectionReport, q as ReportOptions, T as TrimOptions, s as TrimResult, K as RedactOptions, ao as RedactResult, ap as ReplayResult, a0 as DeadLetterAction, X as DescribeConsumerOptions, ae as ConsumerDescription, ai as DeleteTopicArgument, W as HistoryOptions, at as VerifyOptions, au as VerifyStep, H as ByteSink, F as ExportOptions, ac as TransferResult, G as ImportOptions, t as DeleteTopicOptions } from "./api-BDzZlhjq.js";
export { k as AppendConditions, B as BasicLogApi, ad as ByteSinkWriter, c as CloseConsumerOptions, u as ConflictingEvents, C as ConsumerApi, a9 as ConsumerBacklog, af as ConsumerLimit, ag as ConsumerLimitEach, e as CursorOptions, ah as DelayedEvent, a as EventHandler, aj as EventPlace, Y as Expectation, O as FailedEvent, l as IdempotencyOptions, b as IdleOptions, I as Interval, am as LimitEachDescription, Q as NackOptions, V as PostponeOptions, Z as ProducerSequence, an as ProjectionError, M as ProjectionState, _ as Recurrence, $ as ReplayOptions, R as RunOptions, ar as RunningEvent, S as ScheduleEntry, ab as TransferProgress, U as UnscheduleEntry } from "./api-BDzZlhjq.js";
import { a as Database, A as AnyDatabase, D as DatabaseSnapshot, O as OperationOptions, S as SegmentSpace, B as BucketStatus, L as LogBucket } from "./database-CPvm8V9p.js";
import { EventIndex } from "./internal.js";
export { c as DatabaseBatch, d as DatabaseFeatures, e as DatabaseIterator, f as DatabaseRangeOptions, g as DatabaseReadOptions, h as EncodingOptions, W as WrittenOperation } from "./database-CPvm8V9p.js";
import { a as EventAttributes, A as AbortSignalLike, L as LogEvent, i as EventReader, R as ReadTopics, e as PositionInput, D as DisposableReader, P as Position, k as CursorStart, l as ConsistencyOptions, c as TopicSelector, h as EventShape, g as ReadOptions, j as EventOf, S as SeekOptions } from "./read-api-CKI4iON8.js";
export { B as Bytes, C as Consistency, m as DeadLetterOrigin, p as EventContent, q as EventJson, r as EventObject, E as EventQuery, b as EventQueryItem, I as IdInput, O as Occurrence, n as Redaction, f as RuntimeAbortSignal, T as TemporalTime, d as TimeInput } from "./read-api-CKI4iON8.js";
import { C as Clock } from "./clock-CQl-z6gy.js";
export { s as systemClock } from "./clock-CQl-z6gy.js";
import { a4 as OwnReplayOptions } from "./collect-events-C3s3jfFS.js";
import { Block, AppendPart, CheckedConflict, CheckedTopics, CheckedPosition } from "./contract.js";
import { AppendRequest, CursorTopics, CheckedLimit, LimitNumbers, CheckedLimitEach, InstanceOptions, ConsumerSettings, RunningHandlers, DeclaredHolds, CursorOwner } from "./engine.js";
export { B as BlockRange } from "./collect-events-C3s3jfFS.js";
import { G as GoetheError } from "./errors-DpqNbtks.js";
export { A as ArgumentError, a as GoetheErrorCode, d as GoetheErrorDetails, e as GoetheErrorOptions, S as SchemaIssue, c as assert, j as errorCodes, k as isGoetheError, u as unreachable } from "./errors-DpqNbtks.js";
import { E as EventPlace, T as TaskProgress, a as Task, L as Lease, G as GroupInstance, P as Progress, J as Job, b as TaskTest, N as NextDelivery, H as Handover, I as InstanceProgram } from "./handover-i2NTBcVp.js";
import { Attendance } from "./internal.js";
import { M as MarkedRange, Q as StoredQuery, R as RetryNowOptions, q as RetryNowResult } from "./warn-DkIV1QTV.js";
import { Span, Point, CheckedHistory, CursorRecord, StoredReplays, SettlingAction, Redactor } from "./engine.js";
export { n as PermanentError, o as RetryApi, x as WarningCode, O as silenceWarnings } from "./warn-DkIV1QTV.js";
import { CheckedQuery } from "./contract.js";
import { a as Keyspaces, K as KeyRange } from "./keyspace-CMZSF06z.js";
import { O as OpenReads, S as StoreEntry, a as ScanOptions, b as StoreScan } from "./store-scan-gUSI-k5D.js";
import { T as TopicRecord, S as SharedEventMap } from "./fold-DwAuVOws.js";
import { Lineage, ProducerResults } from "./engine.js";
export { A as AllowedTypes, n as AnyQuery, B as Batch, o as BatchHandler, p as BatchOptions, q as BatchWorker, D as DecideOptions, s as DecideResult, t as DecidedWrite, u as Decision, v as DecisionLog, E as EventListeners, w as EventTypeOf, x as ExpireOptions, y as ExpireResult, z as ExpiryLog, F as FoldLog, C as FoldOptions, G as FoldResult, K as KnownQuery, a as LogEventName, M as Matching, N as NewEventOf, Q as QueryItemOf, H as Snapshot, I as StoredEventOf, J as TypedLog, W as WithUnless, d as decide, f as expireTopics, g as fold, k as runBatches } from "./fold-DwAuVOws.js";
import { L as LogFeature } from "./features--eTYX_To.js";
import { K as KeepFormat, E as EventLogOptions } from "./options-_3SengwO.js";
export { S as ScheduleClock, h as holdFormat } from "./options-_3SengwO.js";
import { O as OwnCursorOptions, d as Reader } from "./reader-DJqzhCXS.js";
import { ConsumerShell } from "./contract.js";
import { CursorReadBounds } from "./engine.js";
type EventMap = {
    [key: string]: (...args: any[]) => void;
};
interface TypedEventEmitter$1<Events extends EventMap> {
    addListener<E extends keyof Events>(event: E, listener: Events[E]): this;
    on<E extends keyof Events>(event: E, listener: Events[E]): this;
    once<E extends keyof Events>(event: E, listener: Events[E]): this;
    prependListener<E extends keyof Events>(event: E, listener: Events[E]): this;
    prependOnceListener<E extends keyof Events>(event: E, listener: Events[E]): this;
    off<E extends keyof Events>(event: E, listener: Events[E]): this;
    removeAllListeners<E extends keyof Events>(event?: E): this;
    removeListener<E extends keyof Events>(event: E, listener: Events[E]): this;
    emit<E extends keyof Events>(event: E, ...args: Parameters<Events[E]>): boolean;
    eventNames(): (keyof Events | string | symbol)[];
    rawListeners<E extends keyof Events>(event: E): Events[E][];
    listeners<E extends keyof Events>(event: E): Events[E][];
    listenerCount<E extends keyof Events>(event: E): number;
    getMaxListeners(): number;
    setMaxListeners(maxListeners: number): this;
}
interface GivenBack {
    readonly topic: string;
    readonly letters: readonly GivenLetter[];
    readonly isStored: boolean;
}
interface GivenLetter extends EventReference {
    readonly after: number;
}
interface EndedDelays {
    readonly letterTopic: string | undefined;
    readonly events: readonly EventPlace[];
}
type CursorNews = "moved" | "taken" | "deleted" | "paused" | "resumed" | "lost" | GivenBack | EndedDelays;
type CursorListener = (news: CursorNews) => void;
interface StoreLoss {
    readonly type: "closed" | "cleared";
    readonly error: GoetheError;
    readonly removeRemains?: (() => Promise<void>) | undefined;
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
type StoreRole = "reader" | "writer" | "soleWriter";
interface CrossedCommits {
    readonly firstId: bigint;
    readonly lastId: bigint;
    readonly bytes: number;
}
declare class Store {
    #private;
    readonly root: Database;
    readonly keyspaces: Keyspaces;
    readonly durability: Durability;
    readonly eventIndex: EventIndex | undefined;
    readonly writesMax: number;
    reads: number;
    isDeleting: boolean;
    onCrossed: (commits: CrossedCommits) => void;
    readonly openReads: OpenReads;
    private constructor();
    static open(database: AnyDatabase, durability: "os" | "fsync", role?: StoreRole): Promise<Store>;
    getNow(keys: readonly Uint8Array[], checked?: Uint8Array): (Uint8Array | undefined)[] | undefined;
    get(key: Uint8Array, snapshot?: DatabaseSnapshot): Promise<Uint8Array | undefined>;
    getMany(keys: Uint8Array[], snapshot?: DatabaseSnapshot): Promise<(Uint8Array | undefined)[]>;
    first(range: KeyRange, options?: {
        reverse?: boolean;
        snapshot?: DatabaseSnapshot | undefined;
    }): Promise<StoreEntry | undefined>;
    scan(range: KeyRange, options?: ScanOptions): StoreScan;
    scanBack(range: Required<Pick<KeyRange, "gte" | "lt">>, key: Uint8Array, options?: ScanOptions): Promise<StoreScan>;
    noteDamage(error: GoetheError): void;
    onFailure(listener: (error: GoetheError) => void): void;
    onLoss(listener: (loss: StoreLoss) => void): void;
    snapshot(): DatabaseSnapshot | undefined;
    exportSnapshot(): DatabaseSnapshot | undefined;
    write(operations: readonly StoreOperation[], lazy?: boolean): Promise<void>;
    writeNow(operations: readonly StoreOperation[], lazy: boolean): boolean;
    written(): Promise<void>;
    addToNextWrite(operation: StoreOperation): void;
    confirm(): Promise<void>;
    validate(operations: readonly StoreOperation[]): Promise<void>;
    get closesFiles(): boolean;
    close(): Promise<void>;
    release(): void;
}
interface ImportMeta {
    logId: string;
    throughId: bigint;
    complete: boolean;
    spanName: string | undefined;
    goal: string | undefined;
    marked: readonly MarkedRange[];
}
declare class StoredHistory {
    #private;
    constructor(store: Store, lastId: () => bigint, imported: ImportMeta | undefined);
    get length(): number;
    get last(): Span | undefined;
    get point(): Point;
    get lineage(): Lineage;
    get eventLineage(): Lineage;
    get storedLineage(): Lineage;
    load(): Promise<void>;
    noteWrite(key: Uint8Array, value: Uint8Array | undefined): void;
    describe({ at, of, includes: other }: CheckedHistory): Promise<HistoryResult>;
    includes(point: Point): Promise<boolean | undefined>;
}
type Effect = "change" | "edit";
declare class SpanWriter {
    #private;
    constructor(store: Store, history: StoredHistory, isHalfImported: () => boolean);
    get awaitsEvent(): boolean;
    forEvents(afterId: bigint, firstId: bigint): StoreOperation[];
    forEffect(effect: Effect, lastId: bigint): StoreOperation[];
    pause(): void;
    resume(): void;
}
declare class BlockMemory {
    #private;
    constructor(mayShare: boolean);
    take(length: number): Uint8Array;
    giveBack(bytes: Uint8Array): void;
}
interface NotedBlock {
    readonly firstId: bigint;
    readonly attributes: readonly (EventAttributes | undefined)[] | undefined;
}
declare class LabelAges {
    #private;
    start(lastId: bigint): void;
    noteCommit(lastId: bigint, blocks: readonly NotedBlock[]): void;
    noteWritten(lastId: bigint): void;
    mayMatchAfter({ items }: CheckedQuery, after: bigint): boolean;
}
declare class LoadedStates<State> {
    #private;
    constructor(max: number, read: (name: string) => Promise<State>);
    peek(name: string): State | undefined;
    loadNow(name: string): State | undefined;
    protected readNow(_name: string): State | undefined;
    protected onEvicted(_state: State): void;
    load(name: string): Promise<State>;
    replace(name: string, state: State): void;
    invalidate(name: string): void;
    pin(): void;
    unpin(): void;
}
declare class ProducerStates extends LoadedStates<ProducerResults> {
    #private;
    constructor(store: Store);
    protected readNow(name: string): ProducerResults | undefined;
}
declare class StoreFormat {
    #private;
    constructor(store: Store, format: number, keep: KeepFormat);
    get features(): LogFeature[];
    has(feature: LogFeature): boolean;
    refusal(feature: LogFeature): GoetheError | undefined;
    add(feature: LogFeature): StoreOperation[];
    noteWrite(key: Uint8Array, value: Uint8Array): void;
}
interface FirstEvent extends EventReference {
    readonly trimmedId: bigint;
    readonly trimmedBytes: number;
}
type Landmark = Pick<Block, "lastId" | "firstSequence" | "count">;
declare class TopicState {
    #private;
    readonly topic: string;
    record: TopicRecord | undefined;
    lastId: bigint;
    lastSequence: number;
    bytes: number;
    first: FirstEvent | undefined;
    landmarks: Landmark[] | undefined;
    constructor(topic: string, store: Store);
    get eventsPrefix(): Uint8Array;
    get timeIndexPrefix(): Uint8Array;
    get trimmed(): TopicRecord["trimmed"];
    eventKey(id: bigint): Uint8Array;
    indexKey(start: bigint): Uint8Array;
    forget(): void;
}
interface IndexedLog {
    readonly intervalNs: bigint;
    lastId(): bigint;
}
declare class TopicStates extends LoadedStates<TopicState> {
    #private;
    constructor(store: Store, log: IndexedLog);
    invalidate(topic: string): void;
    protected onEvicted(state: TopicState): void;
    protected readNow(topic: string): TopicState | undefined;
}
interface WorkOptions extends AppendRequest {
    readonly bytes: number;
    readonly signal?: AbortSignalLike | undefined;
    readonly alone?: boolean;
    prepare?(): Promise<void>;
    operations?(receipts: readonly Receipt[]): StoreOperation[];
    isLazy?(): boolean;
    effect?(lastId: bigint): Effect | undefined;
}
declare class Work implements AppendRequest {
    #private;
    readonly parts: readonly AppendPart[];
    readonly bytes: number;
    readonly options: WorkOptions | undefined;
    stopListening: (() => void) | undefined;
    constructor(parts: readonly AppendPart[], bytes: number, options: WorkOptions | undefined, end: (outcome: Receipt[] | Promise<never>) => void);
    get settled(): boolean;
    settle(): void;
    resolve(receipts: Receipt[]): void;
    reject(error: unknown): void;
}
declare class EarlyRetentions {
    #private;
    constructor(store: Store);
    get byTopic(): ReadonlyMap<string, Retention | null>;
    load(): Promise<void>;
    noteWrite(key: Uint8Array, value: Uint8Array | undefined): void;
    operations(topic: string, retention: Retention | null): StoreOperation[];
    static in(store: Store, snapshot: ReturnType<Store["snapshot"]>): AsyncGenerator<[
        string,
        Retention
    ]>;
}
interface Commit {
    lastId: bigint;
    events: number;
    bytes: number;
    durationMs: number;
}
interface CommitterOptions {
    store: Store;
    format: StoreFormat;
    spans: SpanWriter;
    states: TopicStates;
    earlyRetentions: EarlyRetentions;
    producers: ProducerStates;
    memory: BlockMemory;
    ages: LabelAges;
    findConflict(conflict: CheckedConflict): Promise<LogEvent | undefined>;
    clock: Clock;
    intervalNs: bigint;
    queueBytesMax: number;
    clockBehindNs: bigint;
    lastId(): bigint;
    onCommit(commit: Commit, receipts: Iterable<Receipt>): void;
    onClock(behindNs: bigint): void;
    onFailure(error: GoetheError): void;
}
declare class Committer {
    #private;
    constructor(options: CommitterOptions);
    get queuedBytes(): number;
    get waiting(): number;
    settled(): Promise<void>;
    fail(cause: GoetheError): void;
    get failure(): GoetheError | undefined;
    get isWriting(): boolean;
    submit(work: Work): void;
    commit(options: WorkOptions): Promise<Receipt[]>;
    change(plan: () => Promise<StoreOperation[]>, effect?: () => Effect | undefined): Promise<void>;
    close(reason: () => GoetheError): Promise<void>;
}
declare class LogAccess {
    #private;
    imported: ImportMeta | undefined;
    onlyReads: boolean;
    importEnd: Promise<void> | undefined;
    constructor(readOnly: (() => GoetheError) | undefined, imported: ImportMeta | undefined, failure: () => GoetheError | undefined);
    get isImporting(): boolean;
    close(reason?: () => GoetheError): void;
    assertOpen(): void;
    assertWritable(): void;
    refusal(): GoetheError | undefined;
    edit<Result>(run: () => Promise<Result>): Promise<Result>;
    whileImporting<Result>(run: () => Promise<Result>): Promise<Result>;
}
declare class HoldWatches {
    #private;
    during<Result>(topic: string, work: (hasGrown: () => boolean) => Promise<Result>): Promise<Result>;
    note(cursorTopics: string): void;
}
type StoredPosition = Pick<CursorRecord, "id" | "sequence" | "updatedAt">;
type CursorChange = (record: CursorRecord) => CursorRecord;
interface CursorName {
    readonly topic: string;
    readonly consumer: string;
}
interface CursorChangeExtras {
    parts?: readonly AppendPart[];
    operations?: readonly StoreOperation[];
    onAccepted?: ((record: CursorRecord) => void) | undefined;
    isLazy?: WorkOptions["isLazy"];
    confirmsLazy?: () => boolean;
}
declare class CursorStore {
    #private;
    readonly holds: HoldWatches;
    constructor(store: Store, format: StoreFormat, committer: Committer, access: LogAccess);
    get importEnd(): Promise<void> | undefined;
    get allowsFields(): boolean;
    get waitsForDisk(): boolean;
    written(): Promise<void>;
    read(topic: string, consumer: string): Promise<CursorRecord | undefined>;
    position(topic: string, consumer: string): Promise<StoredPosition | undefined>;
    inTurn<Found, Result>(topic: string, consumer: string, lookup: Found | Promise<Found> | undefined, queue: (found: Found) => Promise<Result>): Promise<Result>;
    queued(): Promise<void>;
    change(topic: string, consumer: string, change: CursorChange, extras?: CursorChangeExtras): Promise<CursorRecord>;
    changeAll(names: readonly CursorName[], change: (records: readonly CursorRecord[]) => readonly CursorRecord[]): Promise<void>;
    changeWithin(topic: string, consumer: string, change: CursorChange): Promise<StoreOperation[]>;
    isUnused(topic: string, consumer: string, { updatedAt, session }: CursorRecord): boolean;
    takeOver(topic: string, consumer: string, settings: (before: CursorRecord) => Partial<CursorRecord> & Pick<CursorRecord, "session">, onAccepted?: CursorChangeExtras["onAccepted"]): Promise<CursorRecord>;
    delete(topic: string, consumer: string, onTurn?: () => void, prepared?: Promise<unknown>): Promise<void>;
    tell(topic: string, consumer: string, news: CursorNews): void;
    reload(): void;
    listen(topic: string, consumer: string, listener: CursorListener): () => void;
    forget(topic: string, consumer: string): void;
    forgetTopic(topic: string): void;
}
interface PlacementContext {
    states: TopicStates;
    cursors: CursorStore;
    placeBefore(topics: CheckedTopics, position: CheckedPosition): Promise<EventReference>;
}
type Placement = (before: CursorRecord, place: EventReference) => CursorRecord;
interface IdSpan {
    readonly firstId: bigint;
    readonly lastId: bigint;
}
interface GuardContext {
    isReplaceable(): boolean;
    now(): bigint;
    lastId(): bigint;
    lineage(): Lineage;
    nextId(topics: CheckedTopics, id: bigint): Promise<bigint | undefined>;
    committedId(topics: string, consumer: string): Promise<bigint | undefined>;
}
declare class TakeoverGuard {
    #private;
    constructor(context: GuardContext);
    nextSession({ session }: CursorRecord): number;
    noteRemoved(blocks: readonly IdSpan[], throughId: bigint): void;
    checkCommit({ name, selector }: CursorTopics, consumer: string, id: bigint, point?: string): Promise<void>;
}
type BlockStart = Pick<Block, "firstId" | "firstSequence">;
type LargeBlocks = Map<string, Map<bigint, BlockStart>>;
interface TrackContext {
    store: Store;
    states: TopicStates;
    largeBlocks?: LargeBlocks;
    lastId(): bigint;
    cachedId(state: TopicState, sequence: number): bigint | undefined;
    readOne(topic: string, id: bigint): Promise<LogEvent | undefined>;
}
interface CursorContext extends PlacementContext, TrackContext {
    clock: Clock;
    guard: TakeoverGuard;
    readFrom(topics: CheckedTopics, begin: () => Promise<CheckedPosition>, options: Partial<Omit<CursorReadBounds, "limit">> & {
        limit?: number | undefined;
        match?: CheckedQuery | undefined;
        store?: Store;
    }): EventReader;
    assertOpen(): void;
}
interface Heir {
    readonly topics: CursorTopics;
    readonly consumer: string;
    readonly from: CheckedPosition;
    readonly asks: boolean;
    readonly holds: boolean;
    readonly queries: readonly (CheckedQuery | undefined)[];
    warn(message: string): void;
    isOver(): boolean;
    claim(): void;
}
declare class ReplayProgress implements TaskProgress {
    #private;
    constructor(replays?: readonly StoredReplays[], now?: bigint, nowMs?: number);
    static isReplay({ sequence }: Task): boolean;
    get topics(): {
        topic: string;
        firstId: bigint;
    }[];
    hasTopic(topic: string): boolean;
    give({ topic, letters }: Omit<GivenBack, "isStored">): void;
    begin(topic: string, letter: GivenLetter): Task | undefined;
    waits(topic: string, sequence: number): boolean;
    lastOf(topic: string): number;
    gone(topic: string, firstId: bigint, after: number, to: number): void;
    foundAll(topic: string): void;
    attempts(task: Task): number;
    dueMs(task: Task): number | undefined;
    delivered(task: Task, attempt: number): void;
    postpone(task: Task, dueMs: number): void;
    isPostponed(task: Task): boolean;
    endDelays(topic: string, letters: readonly EventPlace[], nowMs: number): number;
    takeBack(task: Task, attempt: number): void;
    settle(task: Task): void;
    record(now: bigint, nowMs: number): readonly StoredReplays[] | undefined;
}
declare class InterruptedEvents {
    readonly ids: Set<bigint>;
    note(lease: Lease): void;
    notePostponed({ event, attempt }: Lease, hasDelay: boolean): void;
    settle({ id }: {
        id: bigint;
    }): void;
    restore(stored: readonly StoredQuery[]): StoredQuery[];
    addTo(queries: StoredQuery[], positionId: bigint): StoredQuery[];
}
interface WantedListener {
    changed(): void;
    narrowed(after: bigint): void;
}
declare class WantedEvents {
    #private;
    readonly interrupted: InterruptedEvents;
    constructor(clock: Clock, elapsedMs: () => number, on: WantedListener);
    get query(): CheckedQuery | undefined;
    get differ(): boolean;
    isSurplus(event: LogEvent): boolean;
    whoWants(event: LogEvent): "present" | "absent" | "nobody";
    update(instances: Iterable<GroupInstance>, aheadId?: bigint): void;
    restore(record: CursorRecord, aheadId?: bigint): void;
    atTakeover(record: CursorRecord): CursorRecord["queries"];
    isStoredIn(record: CursorRecord): boolean;
    toRecord(record: CursorRecord): CursorRecord["queries"];
    stop(): void;
}
interface GroupCursorContext {
    clock: Clock;
    elapsedMs(): number;
    lastId(): bigint;
    cursors: Pick<CursorStore, "read" | "change" | "inTurn" | "listen"> & Partial<Pick<CursorStore, "importEnd" | "waitsForDisk" | "written">>;
    placeCursor(topics: CursorTopics, consumer: string, position: CheckedPosition, placement: Placement): Promise<CursorRecord>;
    inherit(heir: Omit<Heir, "isOver">): Promise<void>;
}
interface GivenUp {
    readonly task: Task;
    readonly letter: AppendPart;
}
declare class GroupCursor {
    #private;
    isPaused: boolean | undefined;
    constructor(context: GroupCursorContext, topics: CursorTopics, consumer: string, instances: Iterable<GroupInstance>, wanted: WantedEvents, onWorkers: (stored: number | undefined) => void, onFailure: (error: unknown) => void);
    get isOwned(): boolean;
    get isClaimed(): boolean;
    get isOver(): boolean;
    get progress(): Progress;
    progressOf(task: Task): TaskProgress;
    get replays(): ReplayProgress;
    give(given: GivenBack): void;
    endDelays(ended: EndedDelays): void;
    get storing(): Promise<void> | undefined;
    get lastWrite(): Promise<void> | undefined;
    get owesSync(): boolean;
    takeOver(from: CheckedPosition): Promise<CursorRecord>;
    pass(last: EventReference): void;
    storeLater(): void;
    isSurplus(event: LogEvent): boolean;
    get hasPassed(): boolean;
    store(): Promise<void>;
    storeAck(): Promise<void>;
    storeStart(): Promise<void>;
    storeAttempts(): Promise<void>;
    write(givenUp?: GivenUp): Promise<void>;
    storeWorkers(count: number): Promise<void>;
    reportLoss(): Promise<void>;
    end(): void;
}
declare class Lanes {
    #private;
    constructor(names: ReadonlySet<string>, onFree: (job: Job) => void);
    get waiting(): number;
    forEachBlocked(visit: (job: Job) => void): void;
    has({ sequence }: Task): boolean;
    enter(task: Task, event: LogEvent): void;
    keep(job: Job): boolean;
    hold(task: Task): void;
    release(task: Task): void;
    leave(task: Task): void;
    removeAll(isGone: TaskTest): void;
    untag({ sequence }: Task, keptTags: readonly string[]): void;
    untagAll(keptTags: ReadonlyMap<bigint, readonly string[]>): void;
}
interface UnsettledListener {
    due(expired: Lease[]): void;
    released(lease: Lease): void;
}
declare class UnsettledEvents {
    #private;
    constructor(clock: Clock, elapsedMs: () => number, on: UnsettledListener);
    get leaseCount(): number;
    get retryCount(): number;
    get hasApart(): boolean;
    get leases(): Lease[];
    lease(instance: GroupInstance, next: NextDelivery, deadlineMs: number): Lease;
    setDeadline(lease: Lease, deadlineMs: number): void;
    release(lease: Lease): void;
    retry(job: Job): void;
    park(job: Job): void;
    keepApart(job: Job): void;
    returnApart(): void;
    wakeAt(timeMs: number): void;
    unpark(): void;
    endDelays(isOver: TaskTest, nowMs: number): void;
    takeDue(): readonly Job[];
    clear(): void;
    stop(): void;
}
interface JobLimits {
    readonly by: string | undefined;
    keyOf(event: LogEvent): string | undefined;
    allows(key: string): boolean;
}
declare class WaitingJobs {
    #private;
    constructor(unsettled: UnsettledEvents, limits: JobLimits);
    get count(): number;
    get leaseCount(): number;
    get readyCount(): number;
    get hasDue(): boolean;
    get hasNextNew(): boolean;
    get lacksNextNew(): boolean;
    get hasValues(): boolean;
    get isOrdered(): boolean;
    get lanes(): Pick<Lanes, "removeAll" | "untag" | "untagAll"> | undefined;
    hasTopic(topic: string): boolean;
    reset(orders: ReadonlySet<string>): void;
    enter(task: Task, event: LogEvent): boolean;
    add(job: Job, event: LogEvent | undefined): void;
    first(): Job | undefined;
    load(job: Job, event: LogEvent): void;
    start(job: NextDelivery): void;
    skip(job: Job): void;
    release(task: Task): void;
    leave(task: Task): void;
    endDelays(isOver: TaskTest, nowMs: number): void;
    wake(key?: string): void;
    regroup(): void;
    forget(isStale: (event: LogEvent) => boolean): void;
}
interface DeliverySourceContext {
    elapsedMs(): number;
    ignores?(event: LogEvent): boolean;
    follow(topics: CheckedTopics, from: CheckedPosition, match: CheckedQuery | undefined, onCaughtUp: (last: EventReference) => void): EventReader;
    readFrom(topic: string, id: bigint): EventReader;
    hasAfter(topics: CheckedTopics, id: bigint, match: CheckedQuery | undefined): Promise<boolean>;
    damageBefore(event: LogEvent): Promise<Error | undefined>;
    isTrimmed(task: Task): boolean;
    readOne(topic: string, id: bigint): Promise<LogEvent | undefined>;
}
interface DeliverySourceEvents {
    ready(): void;
    caughtUp(): void;
    failure(error: unknown): void;
    full(inFlight: number, retries: number): void;
}
declare class DeliverySource {
    #private;
    readonly jobs: WaitingJobs;
    constructor(context: DeliverySourceContext, topics: CursorTopics, consumer: string, from: CheckedPosition, jobs: WaitingJobs, on: DeliverySourceEvents);
    get isReading(): boolean;
    get readyCount(): number;
    next(cursor: GroupCursor): NextDelivery | undefined;
    start(cursor: GroupCursor): void;
    isDrained(cursor: GroupCursor): Promise<boolean>;
    select(cursor: GroupCursor, match: CheckedQuery | undefined): void;
    orderBy(name: string): boolean;
    settle(cursor: GroupCursor, task: Task): void;
    restart(): void;
    forget(cursor: GroupCursor, isStale: (event: LogEvent) => boolean): void;
    close(): Promise<void>;
    replay(cursor: GroupCursor, { topic, letters }: Omit<GivenBack, "isStored">): void;
}
interface LimitContext {
    readonly clock: Clock;
    readonly store: Store;
    readonly committer: Committer;
    elapsedMs(): number;
    onlyReads(): boolean;
}
interface BusyReport {
    readonly busyCount: number;
    readonly timeoutMs: number;
}
interface LimitPlace {
    readonly stage: "reserved" | "sent" | "begun";
    readonly outcome: unknown;
    readonly isUnused?: true;
}
interface WorkSource<Taken extends LimitPlace> {
    readonly consumer: object;
    readonly maxInFlight: number;
    inFlight(): number;
    awaitsAck(): boolean;
    outlivesLog(): boolean;
    peek(): "ready" | "reading" | "none";
    take(): Taken;
    warn(message: string): void;
    fail(error: unknown): void;
}
declare class LimitedWorker<Taken extends LimitPlace = LimitPlace> {
    #private;
    readonly definition: CheckedLimit;
    readonly source: WorkSource<Taken>;
    id: string;
    report: BusyReport | undefined;
    constructor(definition: CheckedLimit, source: WorkSource<Taken>, elapsedMs: () => number);
    get places(): number;
    get asks(): boolean;
    ask(countMax: number): Promise<Taken[]>;
    withdraw(): void;
    rejectRequests(reason: unknown): void;
    noteFreedPlaces(nowMs: number): boolean;
    need(nowMs: number): "now" | number;
    claimEndMs(nowMs: number): number;
    takePlace(): Taken;
    answerAfter(stored: Promise<void>): void;
}
declare class SharedLimit {
    #private;
    constructor(context: LimitContext, name: string, onEnd: () => void);
    join(worker: LimitedWorker): void;
    leave(worker: LimitedWorker): void;
    interrupt(worker: LimitedWorker): void;
    attend(worker: LimitedWorker, busyCount: number, timeoutMs: number): void;
    readonly changed: () => void;
    describe({ name, priority }: CheckedLimit): LimitDescription;
    close(): Promise<void>;
}
interface ValueRates {
    readonly consumerHash: string;
    readonly by: string;
    readonly definitions: readonly LimitNumbers[];
}
interface ReservedStart {
    readonly stored: Promise<void>;
    end(isUsed: boolean): void;
}
declare class ValueStarts {
    #private;
    constructor(context: LimitContext);
    load(): Promise<void>;
    isFull({ consumerHash }: ValueRates): boolean;
    waitUntilMs(rates: ValueRates, key: string): number | undefined;
    reserve(rates: ValueRates, key: string): ReservedStart;
    erase(tags: Iterable<string>): Promise<void>;
    eraseOf(names: readonly string[]): Promise<void>;
    stop(): void;
}
declare class SharedLimits {
    #private;
    readonly values: ValueStarts;
    constructor(context: LimitContext);
    named(name: string): SharedLimit;
    close(): Promise<void>;
}
interface GroupContext extends GroupCursorContext, DeliverySourceContext {
    readonly limits: SharedLimits;
    confirm(): Promise<void>;
    onFull(inFlight: number, retries: number): void;
    onNarrowed(after: bigint): void;
    onDelayed(id: bigint, attempt: number, error: string | undefined): void;
    onDeadLetter(event: LogEvent, deadLetter: string, attempts: number, error: string | undefined): void;
    onEnd(stored: Promise<void>): void;
    isInheriting(): boolean;
}
interface GroupParts$2 {
    readonly topics: string;
    readonly consumer: string;
    readonly source: DeliverySource;
    readonly interrupted: InterruptedEvents;
    cursor(): GroupCursor;
    failure(): unknown;
    serve(): void;
    begun(lease: Lease): void;
}
type Nack = Extract<SettlingAction, {
    action: "nack";
}>;
declare class GroupDeliveries {
    #private;
    readonly burials: Set<Promise<void>>;
    constructor(context: GroupContext, unsettled: UnsettledEvents, group: GroupParts$2);
    send(lease: Lease, nowMs?: number): void;
    begin(lease: Lease): void;
    storeAttempt(lease: Lease): Promise<void>;
    ack(lease: Lease): Promise<void>;
    nack(lease: Lease, { delayMs, ...failure }: Nack): Promise<void>;
    postpone(lease: Lease, delayMs: number): Promise<void>;
    release(lease: Lease, job?: Job): void;
    extend(lease: Lease): void;
    takeFrom(instance: GroupInstance, reason: GoetheError): Promise<void>;
    redact(redact: Redactor): void;
    expire(expired: readonly Lease[]): void;
    bury({ event, task }: Pick<NextDelivery, "event" | "task">, deadLetter: string, attempts: number, error: string | undefined, stack?: string): Promise<void>;
    lossOf(lease: Lease): unknown;
}
interface EventSupply {
    peek(instance: GroupInstance): NextDelivery | "reading" | "none";
    reserve(instance: GroupInstance, next: NextDelivery): Lease;
}
declare class GroupLimits {
    #private;
    constructor(context: GroupContext, dispatcher: EventSupply, fail: (error: unknown) => void);
    join(instance: GroupInstance): void;
    ask(instance: GroupInstance, countMax: number): Promise<Lease[]>;
    attend(instance: GroupInstance, { workerId, busyCount }: Attendance): void;
    withdraw(instance: GroupInstance): void;
    interrupt(instance: GroupInstance): void;
    leave(instance: GroupInstance, reason: unknown): void;
    stop(reason: unknown): void;
    changed(): void;
    describe(): LimitDescription | undefined;
}
interface GroupParts$1 {
    readonly jobs: WaitingJobs;
    elapsedMs(): number;
    cursor(): GroupCursor;
    leases(): Lease[];
    serve(): void;
}
declare class RemovedJobs {
    #private;
    constructor(group: GroupParts$1);
    noteRemoval(topic: string, throughId: bigint): void;
    noteRelease({ task, event, isRedacted }: Lease): void;
}
interface GroupParts {
    readonly topics: string;
    readonly consumer: string;
    leases(): Lease[];
    busyCount(by: string, key: string): number;
    regroup(): void;
    wake(key?: string): void;
    serve(): void;
    fail(error: unknown): void;
}
declare class ValueLimits implements JobLimits {
    #private;
    by: string | undefined;
    constructor({ clock, elapsedMs, limits }: GroupContext, group: GroupParts);
    get definitions(): CheckedLimitEach[];
    keyOf(event: LogEvent): string | undefined;
    join(instance: GroupInstance): void;
    leave(instance: GroupInstance): void;
    allows(key: string): boolean;
    take(lease: Lease): void;
    begin(lease: Lease): void;
    release(lease: Lease): void;
    stop(): void;
}
declare class ConsumerGroup {
    #private;
    readonly deliveries: GroupDeliveries;
    readonly handover: Handover;
    readonly limits: GroupLimits;
    readonly removed: RemovedJobs;
    constructor(context: GroupContext, topics: CursorTopics, consumer: string, from: CheckedPosition);
    get failure(): unknown;
    get hasEndedCleanly(): boolean;
    get hasCursor(): boolean;
    rejects(event: LogEvent): boolean;
    get consumer(): string;
    get instanceCount(): number;
    get isPaused(): boolean;
    get running(): Lease[];
    get limitsEach(): ValueLimits["definitions"];
    get query(): InstanceOptions["match"];
    join(options: InstanceOptions, program?: InstanceProgram): GroupInstance;
    leave(instance: GroupInstance, reason: GoetheError): Promise<void>;
    take(instance: GroupInstance): Promise<Lease>;
    takeReady(instance: GroupInstance, countMax: number): Lease[];
    takePlaces(instance: GroupInstance, countMax: number): Promise<Lease[]>;
    idle(owner: object, waitForRetries: boolean, signal: AbortSignalLike | undefined): Promise<void>;
    stopIdle(owner: object, reason: unknown): void;
    reads(topic: string): boolean;
    redact(redact: Redactor): void;
    untag(redact: Redactor, keptTags: ReadonlyMap<bigint, readonly string[]>): void;
    fail(error: unknown): void;
    makeWay(reason: GoetheError): Promise<void>;
    end(reason: unknown): Promise<void>;
}
interface WatchedConsumer {
    readonly group: ConsumerGroup;
    release(): Promise<void>;
}
interface GroupAccess {
    readonly handlers: RunningHandlers;
    group(): ConsumerGroup;
    watch(): Promise<WatchedConsumer>;
}
declare class Consumer extends ConsumerShell<OwnDelivery> {
    #private;
    constructor(topic: string, consumer: string, settings: ConsumerSettings, clock: Clock, access: GroupAccess);
    protected stopAsking(): void;
    withdraw(): void;
    protected closeNow(): Promise<void>;
    take(countMax: number): Promise<OwnDelivery[]>;
    reserve(countMax: number): Promise<OwnDelivery[]>;
    attend(attendance: Attendance): void;
    interrupt(): void;
    protected nextDelivery(): Promise<IteratorResult<OwnDelivery, undefined>>;
    protected waitUntilIdle(waitForRetries: boolean, signal: AbortSignalLike | undefined): Promise<void>;
}
interface OwnDelivery extends Delivery {
    readonly isLastAttempt?: boolean;
    send(): void;
    begin(): void;
    release(): void;
    onLost(callback: (why: unknown) => void): void;
    onRecall?(callback: () => void): void;
}
type BatchOperation = ({
    type: "put";
    key: unknown;
    value: unknown;
} & OperationOptions) | ({
    type: "del";
    key: unknown;
} & OperationOptions);
interface CursorCommitOptions {
    operations?: readonly BatchOperation[] | undefined;
}
declare class Cursor implements CursorApi {
    #private;
    readonly topic: string;
    readonly consumer: string;
    constructor(context: CursorContext, holds: DeclaredHolds, owner: CursorOwner, topics: ReadTopics, consumer: string, options?: OwnCursorOptions);
    get session(): number | undefined;
    begin(from?: PositionInput): Promise<EventReference>;
    read(options?: CursorReadOptions): DisposableReader;
    saveStart(from: Position): Promise<void>;
    startsAnew(): Promise<boolean>;
    commit(given: CommittedEvent, options?: CursorCommitOptions): Promise<void>;
    seek(position: CursorStart): Promise<void>;
    lag(options?: ConsistencyOptions): Promise<number>;
    position(options?: ConsistencyOptions): Promise<CursorPosition | undefined>;
    delete(): Promise<void>;
}
interface OwnCursorsOptions extends CursorsOptions {
    prefix?: string | undefined;
    over?: string | undefined;
    among?: readonly TopicSelector[] | undefined;
    consumer?: string | undefined;
    markPlain?: boolean | undefined;
}
type LogEventMap = SharedEventMap & {
    commit: (commit: Commit) => void;
    clock: (clock: {
        behindMs: number;
    }) => void;
    retentionHeld: (clock: {
        clockAheadMs: number;
    }) => void;
    consumerFull: (full: {
        topic: string;
        consumer: string;
        held: number;
        retries: number;
    }) => void;
    error: (error: GoetheError) => void;
};
interface LogStatus {
    id: string;
    lastId: bigint;
    durability: Durability;
    indexIntervalMs: number;
    features?: readonly LogFeature[];
    writable: boolean;
    commits: number;
    appendedEvents: number;
    appendedBytes: number;
    queuedBytes: number;
    waitingAppends: number;
    recentBytes: number;
    storeReads: number;
    segments?: SegmentSpace | undefined;
    indexBuildBlocks?: number | undefined;
    clockBehindMs: number;
    retentionHeldMs: number;
    pendingErasures: number;
    scheduledOverdueMs?: number;
    bucket?: BucketStatus;
}
interface OwnErasureOptions extends ErasureOptions {
    upTo?: bigint | undefined;
}
declare const TypedEventEmitter: new () => TypedEventEmitter$1<LogEventMap>;
declare class EventLog extends TypedEventEmitter implements EventLogApi {
    #private;
    readonly id: string;
    private constructor();
    static open(database: AnyDatabase, options?: EventLogOptions): Promise<EventLog>;
    append(topic: string, payloads: Payload | NewEvent | readonly (Payload | NewEvent)[], options?: AppendOptions): Promise<Receipt>;
    appendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): Promise<Receipt[]>;
    read<Shape extends EventShape = never>(topics: ReadTopics, options?: ReadOptions): Reader<EventOf<Shape>>;
    seek(topics: ReadTopics, position: PositionInput, options?: SeekOptions): Promise<LogEvent | undefined>;
    cursor(topics: ReadTopics, consumer: string, options?: OwnCursorOptions): Cursor;
    schedule(topic: string, event: Payload | NewEvent, options: ScheduleOptions): Promise<void>;
    unschedule(topic: string, key: string): Promise<void>;
    scheduled(topics: TopicSelector, options?: ScheduledOptions): Promise<WaitingEvent[]>;
    runScheduled(topic: string, position: string): Promise<RunOutcome>;
    appendDue(): Promise<void>;
    consumer(selector: ReadTopics, consumer: string, options?: ConsumerOptions): Consumer;
    topics(options?: TopicsOptions): Promise<string[]>;
    describe(topic: string, options?: ConsistencyOptions): Promise<TopicDescription>;
    histogram(topics: TopicSelector, options?: HistogramOptions): Promise<HistogramBucket[]>;
    cursors(options?: OwnCursorsOptions): Promise<CursorDescription[]>;
    projections(): Promise<ProjectionDescription[]>;
    reportProjection(topics: ReadTopics, name: string, report: ProjectionReport | null, options?: ReportOptions): Promise<void>;
    trim(topic: string, options: TrimOptions): Promise<TrimResult>;
    redact(topics: TopicSelector, options: RedactOptions): Promise<RedactResult>;
    waitForErasure(options?: OwnErasureOptions): Promise<void>;
    replayDeadLetters(topic: string, options?: OwnReplayOptions): Promise<ReplayResult>;
    settleDeadLetter(topic: string, id: bigint, action: DeadLetterAction, within?: OwnReplayOptions["within"]): Promise<boolean>;
    describeConsumer(topics: ReadTopics, consumer: string, options?: DescribeConsumerOptions): Promise<ConsumerDescription>;
    pauseConsumer(topics: ReadTopics, consumer: string): Promise<void>;
    resumeConsumer(topics: ReadTopics, consumer: string): Promise<void>;
    retryNow(topics: ReadTopics, consumer: string, options?: RetryNowOptions): Promise<RetryNowResult>;
    setHold(topics: ReadTopics, consumer: string, hold: boolean): Promise<boolean>;
    setRetention(topic: string, retention: Retention | null): Promise<void>;
    enforceRetention(): Promise<void>;
    deleteTopic(topic: string, options?: DeleteTopicArgument): Promise<void>;
    history(options?: HistoryOptions): Promise<HistoryResult>;
    verify(options?: VerifyOptions): AsyncIterableIterator<VerifyStep>;
    exportTo(sink: ByteSink, options?: ExportOptions): Promise<TransferResult>;
    importFrom(source: AsyncIterable<Uint8Array>, options?: ImportOptions): Promise<TransferResult>;
    confirm(): Promise<void>;
    status(): LogStatus;
    get bucket(): LogBucket | undefined;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
declare function escapeTopic(text: string): string;
interface OwnDeleteOptions extends DeleteTopicOptions {
}
export { AbortSignalLike, AnyDatabase, AppendAllOptions, AppendEntry, AppendOptions, BucketStatus, ByteSink, Clock, CommittedEvent, ConsistencyOptions, Consumer, ConsumerDescription, ConsumerOptions, Cursor, CursorApi, CursorDescription, CursorPosition, CursorReadOptions, CursorStart, CursorsOptions, Database, DatabaseSnapshot, DeadLetterAction, DeleteTopicArgument, DeleteTopicOptions, Delivery, DescribeConsumerOptions, DisposableReader, Durability, ErasureOptions, EventAttributes, EventLog, EventLogApi, EventLogOptions, EventOf, EventReader, EventReference, EventShape, ExportOptions, GoetheError, HistogramBucket, HistogramOptions, HistoryOptions, HistoryResult, ImportOptions, KeepFormat, LimitDescription, LogBucket, LogEvent, LogFeature, NewEvent, OperationOptions, OwnCursorOptions, OwnReplayOptions, Payload, Position, PositionInput, ProjectionDescription, ProjectionReport, ReadOptions, ReadTopics, Reader, Receipt, RedactOptions, RedactResult, ReplayResult, ReportOptions, Retention, RetryNowOptions, RetryNowResult, RunOutcome, ScheduleOptions, ScheduledOptions, SeekOptions, SegmentSpace, SharedEventMap, TopicDescription, TopicSelector, TopicsOptions, TransferResult, TrimOptions, TrimResult, VerifyOptions, VerifyStep, WaitingEvent, escapeTopic };
export type { BatchOperation, Commit, CursorCommitOptions, LogEventMap, LogStatus, OwnCursorsOptions, OwnDeleteOptions, OwnDelivery, OwnErasureOptions };
