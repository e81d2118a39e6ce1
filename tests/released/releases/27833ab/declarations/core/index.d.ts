import { E as EventLogApi, B as BasicLogApi } from "./api-BGmQAsLv.js";
import { R as ReadTopics, D as Database, k as DatabaseSnapshot, G as GoetheError, O as OperationOptions, A as AbortSignalLike, L as LogEvent, b as EventReader, P as Position, C as ConsistencyOptions, r as SegmentSpace, B as BucketStatus, T as TopicSelector, E as EventShape, a as ReadOptions, c as EventOf, S as SeekOptions, g as LogBucket, d as EventQuery } from "./database-Dk03eryW.js";
import { EventAttributes, CheckedQuery } from "./contract.js";
import { EventIndex } from "./internal.js";
export { s as ArgumentError, l as Consistency, m as DeadLetterOrigin, t as EventQueryItem, v as GoetheErrorCode, w as GoetheErrorDetails, x as GoetheErrorOptions, y as Occurrence, z as Redaction, o as assert, I as errorCodes, J as isGoetheError, u as unreachable } from "./database-Dk03eryW.js";
import { K as ProjectionState, L as FailedEvent, G as Durability, s as EventReference, R as Receipt, t as NackOptions, q as Delivery, J as CursorReadOptions, e as CursorApi, H as CursorPosition, P as Payload, N as NewEvent, A as AppendOptions, a as AppendEntry, b as AppendAllOptions, S as ScheduleOptions, c as ScheduledOptions, d as RunOutcome, f as ConsumerOptions, m as CursorDescription, n as ProjectionDescription, o as ProjectionReport, p as ReportOptions, i as ReplayResult, D as DeadLetterAction, j as DescribeConsumerOptions, k as ConsumerDescription, v as ConflictingEvents, x as ScheduleEntry, U as UnscheduleEntry } from "./projection-api-BqQCrz2Q.js";
export { y as AppendConditions, g as ConsumerApi, C as CursorOptions, l as CursorsOptions, M as DelayedEvent, E as EventHandler, B as Expectation, z as IdempotencyOptions, I as IdleOptions, F as ProducerSequence, O as ProjectionError, w as Recurrence, h as ReplayOptions, r as RunOptions } from "./projection-api-BqQCrz2Q.js";
import { K as KeepFormat, L as LogFeature, f as Retention, d as TrimResult, E as ErasureOptions, j as EventLogOptions, W as WaitingEvent, T as TopicsOptions, a as TopicDescription, H as HistogramOptions, b as HistogramBucket, c as TrimOptions, R as RedactOptions, e as RedactResult, V as VerifyOptions, g as VerifyStep, B as ByteSink, h as ExportOptions, i as TransferResult, I as ImportOptions } from "./options-cLHxAz5y.js";
export { w as ByteSinkWriter, x as EventPlace, l as Interval, S as ScheduleClock, y as TransferProgress, z as holdFormat } from "./options-cLHxAz5y.js";
import { a as HistoryResult, H as HistoryOptions } from "./history-api-Cm6NmQSP.js";
import { C as Clock } from "./clock-C8UYWNcJ.js";
export { s as systemClock } from "./clock-C8UYWNcJ.js";
import { V as OpenReads, c as StoreEntry, X as ScanOptions, Y as StoreScan, Z as AppendRequest, C as CursorTopics, _ as InstanceOptions, I as InstanceProgram, G as GroupInstance, $ as Lease, a0 as ConsumerSettings, p as Reader, a1 as OwnReplayOptions } from "./reader-fRuKllax.js";
import { Block, AppendPart, CheckedConflict, CheckedTopics, CheckedPosition } from "./contract.js";
import { RunningHandlers } from "./internal.js";
export { B as BlockRange } from "./reader-fRuKllax.js";
import { P as Point, C as CheckedHistory, H as Handover } from "./permanent-error-irLmMRtQ.js";
import { Attendance } from "./internal.js";
export { b as PermanentError } from "./permanent-error-irLmMRtQ.js";
import { a as Keyspaces, K as KeyRange } from "./keyspace-Yy9R5uO8.js";
import { O as OwnCursorOptions, e as CursorCommitOptions, f as OwnCursorsOptions } from "./cursor-list-BQBF8QHG.js";
import { ConsumerShell } from "./contract.js";
export { B as BatchOperation } from "./cursor-list-BQBF8QHG.js";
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
interface StoredQuery {
    readonly text: string;
    readonly waitMs: number;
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
    report?: StoredReport | undefined;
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
declare class Store {
    #private;
    readonly root: Database;
    readonly keyspaces: Keyspaces;
    readonly durability: Durability;
    readonly eventIndex: EventIndex | undefined;
    readonly writesMax: number;
    reads: number;
    isDeleting: boolean;
    readonly openReads: OpenReads;
    private constructor();
    static open(database: Database, durability: "os" | "fsync"): Promise<Store>;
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
    snapshot(): DatabaseSnapshot | undefined;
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
interface ImportMeta {
    logId: string;
    throughId: bigint;
    complete: boolean;
    spanName: string | undefined;
    goal: string | undefined;
    marked: readonly MarkedRange[];
}
interface Lineage {
    readonly lastId: bigint;
    readonly length: number;
    readonly untoldThroughId?: bigint | undefined;
    spanOf(number: number): Promise<Span | undefined>;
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
    load(name: string): Promise<State>;
    replace(name: string, state: State): void;
    invalidate(name: string): void;
    pin(): void;
    unpin(): void;
}
interface ProducerResult {
    producerSequence: number;
    firstId: bigint;
    firstSequence: number;
    count: number;
}
declare class ProducerResults {
    #private;
    static readonly none: ProducerResults;
    constructor(bytes?: Uint8Array);
    get count(): number;
    get last(): ProducerResult | undefined;
    find(producerSequence: number, dropped?: number): ProducerResult | undefined;
    all(): ProducerResult[];
    with(more: readonly ProducerResult[]): Uint8Array;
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
interface TopicRecord {
    createdId: bigint;
    retention: Retention | null;
    trimmed: Trimmed;
}
interface Trimmed {
    id: bigint;
    sequence: number;
    bytes: number;
}
interface FirstEvent extends EventReference {
    readonly trimmedId: bigint;
    readonly trimmedBytes: number;
}
type Landmark = Pick<Block, "lastId" | "firstSequence" | "count">;
declare class TopicState {
    readonly topic: string;
    readonly eventsPrefix: Uint8Array;
    readonly timeIndexPrefix: Uint8Array;
    record: TopicRecord | undefined;
    lastId: bigint;
    lastSequence: number;
    bytes: number;
    first: FirstEvent | undefined;
    landmarks: Landmark[] | undefined;
    constructor(topic: string, store: Store);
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
    fail(cause: GoetheError): void;
    get failure(): GoetheError | undefined;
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
    close(): void;
    assertOpen(): void;
    assertWritable(): void;
    refusal(): GoetheError | undefined;
    edit<Result>(run: () => Promise<Result>): Promise<Result>;
    whileImporting<Result>(run: () => Promise<Result>): Promise<Result>;
}
interface GivenBack {
    readonly topic: string;
    readonly letters: readonly GivenLetter[];
    readonly isStored: boolean;
}
interface GivenLetter extends EventReference {
    readonly after: number;
}
type CursorNews = "moved" | "taken" | "deleted" | GivenBack;
type CursorListener = (news: CursorNews) => void;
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
}
declare class CursorStore {
    #private;
    constructor(store: Store, format: StoreFormat, committer: Committer, access: LogAccess);
    get holds(): number;
    get importEnd(): Promise<void> | undefined;
    read(topic: string, consumer: string): Promise<CursorRecord | undefined>;
    inTurn<Found, Result>(topic: string, consumer: string, lookup: Promise<Found> | undefined, queue: (found: Found) => Promise<Result>): Promise<Result>;
    queued(): Promise<void>;
    change(topic: string, consumer: string, change: CursorChange, extras?: CursorChangeExtras): Promise<CursorRecord>;
    changeAll(names: readonly CursorName[], change: (records: readonly CursorRecord[]) => readonly CursorRecord[]): Promise<void>;
    takeOver(topic: string, consumer: string, settings: (before: CursorRecord) => Partial<CursorRecord> & Pick<CursorRecord, "session">, onAccepted?: CursorChangeExtras["onAccepted"]): Promise<CursorRecord>;
    delete(topic: string, consumer: string, onTurn?: () => void): Promise<void>;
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
interface GroupCursorContext {
    clock: Clock;
    elapsedMs(): number;
    cursors: Pick<CursorStore, "read" | "change" | "inTurn" | "listen"> & Partial<Pick<CursorStore, "importEnd">>;
    placeCursor(topics: CursorTopics, consumer: string, position: CheckedPosition, placement: Placement): Promise<CursorRecord>;
}
interface DeliverySourceContext {
    ignores?(event: LogEvent): boolean;
    follow(topics: CheckedTopics, from: CheckedPosition, match: CheckedQuery | undefined, onCaughtUp: (last: EventReference) => void): EventReader;
    readFrom(topic: string, id: bigint): EventReader;
    hasAfter(topics: CheckedTopics, id: bigint, match: CheckedQuery | undefined): Promise<boolean>;
    readOne(topic: string, id: bigint): Promise<LogEvent | undefined>;
}
interface GroupContext extends GroupCursorContext, DeliverySourceContext {
    confirm(): Promise<void>;
    onFull(inFlight: number, retries: number): void;
    onNarrowed(after: bigint): void;
    onDelayed(id: bigint, attempt: number, error: string | undefined): void;
    onDeadLetter(event: LogEvent, deadLetter: string, attempts: number, error: string | undefined): void;
    onEnd(stored: Promise<void>): void;
}
type Redactor = (event: LogEvent) => LogEvent | undefined;
declare class ConsumerGroup {
    #private;
    readonly handover: Handover;
    constructor(context: GroupContext, topics: CursorTopics, consumer: string, from: CheckedPosition);
    get failure(): unknown;
    get hasMadeWay(): boolean;
    get instanceCount(): number;
    join(options: InstanceOptions, program?: InstanceProgram): GroupInstance;
    leave(instance: GroupInstance, reason: GoetheError): Promise<void>;
    take(instance: GroupInstance): Promise<Lease>;
    takeReady(instance: GroupInstance, countMax: number): Lease[];
    idle(owner: object, waitForRetries: boolean, signal: AbortSignalLike | undefined): Promise<void>;
    stopIdle(owner: object, reason: unknown): void;
    send(lease: Lease): void;
    begin(lease: Lease): void;
    storeAttempt(lease: Lease): Promise<void>;
    ack(lease: Lease): Promise<void>;
    nack(lease: Lease, { delayMs, error, permanent }: NackOptions): Promise<void>;
    release(lease: Lease): void;
    extend(lease: Lease): void;
    reads(topic: string): boolean;
    redact(redact: Redactor): void;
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
}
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
type LargeBlocks = Map<string, Map<bigint, Pick<Block, "firstId" | "firstSequence">>>;
interface TrackContext {
    store: Store;
    states: TopicStates;
    largeBlocks?: LargeBlocks;
    lastId(): bigint;
    readOne(topic: string, id: bigint): Promise<LogEvent | undefined>;
}
interface CursorContext extends PlacementContext, TrackContext {
    clock: Clock;
    guard: TakeoverGuard;
    readFrom(topics: CheckedTopics, begin: () => Promise<CheckedPosition>, options: Omit<CursorReadOptions, "from"> & {
        match?: CheckedQuery | undefined;
        store?: Store;
    }): EventReader;
    assertOpen(): void;
}
declare class Cursor implements CursorApi {
    #private;
    readonly topic: string;
    readonly consumer: string;
    constructor(context: CursorContext, topics: ReadTopics, consumer: string, options?: OwnCursorOptions);
    get session(): number | undefined;
    begin(from?: Position): Promise<EventReference>;
    read(options?: CursorReadOptions): EventReader;
    commit(event: EventReference, options?: CursorCommitOptions): Promise<void>;
    seek(position: Exclude<Position, {
        cursor: string;
    }>): Promise<void>;
    lag(options?: ConsistencyOptions): Promise<number>;
    position(options?: ConsistencyOptions): Promise<CursorPosition | undefined>;
    delete(): Promise<void>;
}
type LogEventMap = {
    append: (receipt: Receipt) => void;
    commit: (commit: Commit) => void;
    trim: (trimmed: TrimResult & {
        topic: string;
    }) => void;
    delete: (topic: string) => void;
    clock: (clock: {
        behindMs: number;
    }) => void;
    retentionHeld: (clock: {
        clockAheadMs: number;
    }) => void;
    deadLetter: (dead: {
        event: LogEvent;
        consumer: string;
        deadLetter: string;
        attempts: number;
        error: string | undefined;
    }) => void;
    consumerFull: (full: {
        topic: string;
        consumer: string;
        held: number;
        retries: number;
    }) => void;
    consumerNarrowed: (narrowed: {
        topic: string;
        consumer: string;
        after: bigint;
    }) => void;
    error: (error: GoetheError) => void;
    close: () => void;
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
interface OwnDeleteOptions {
    lastId?: bigint | undefined;
}
declare const TypedEventEmitter: new () => TypedEventEmitter$1<LogEventMap>;
declare class EventLog extends TypedEventEmitter implements EventLogApi {
    #private;
    readonly id: string;
    private constructor();
    static open(database: Database, options?: EventLogOptions): Promise<EventLog>;
    append(topic: string, payloads: Payload | NewEvent | readonly (Payload | NewEvent)[], options?: AppendOptions): Promise<Receipt>;
    appendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): Promise<Receipt[]>;
    schedule(topic: string, event: Payload | NewEvent, options: ScheduleOptions): Promise<void>;
    unschedule(topic: string, key: string): Promise<void>;
    scheduled(topics: TopicSelector, options?: ScheduledOptions): Promise<WaitingEvent[]>;
    runScheduled(topic: string, position: string): Promise<RunOutcome>;
    appendDue(): Promise<void>;
    read<Shape extends EventShape = never>(topics: ReadTopics, options?: ReadOptions): Reader<EventOf<Shape>>;
    seek(topic: string, position: Position, options?: SeekOptions): Promise<LogEvent | undefined>;
    cursor(topics: ReadTopics, consumer: string, options?: OwnCursorOptions): Cursor;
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
    setRetention(topic: string, retention: Retention | null): Promise<void>;
    enforceRetention(): Promise<void>;
    deleteTopic(topic: string, options?: OwnDeleteOptions): Promise<void>;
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
interface TypedLog<Type extends string, Stored, Appended, IsClosed = boolean> {
    readonly "~events"?: {
        readonly type: Type;
        readonly stored: Stored;
        readonly appended: Appended;
        readonly isClosed: IsClosed;
    };
}
type EventsOf<Log> = "~events" extends keyof Log ? NonNullable<Log["~events"]> : {
    type: string;
    stored: LogEvent;
    appended: Payload | NewEvent;
};
type Field<Value, Name extends string> = Value[Name & keyof Value];
type EventTypeOf<Log> = Field<EventsOf<Log>, "type"> extends infer Type extends string ? Type : never;
type NewEventOf<Log, Type extends EventTypeOf<Log> = EventTypeOf<Log>> = OfType<Field<EventsOf<Log>, "appended">, Type>;
type StoredEventOf<Log, Type extends EventTypeOf<Log> = EventTypeOf<Log>> = OfType<Field<EventsOf<Log>, "stored">, Type>;
type Matching<Event, Match, Known = string> = OfType<Event, IfKnown<MatchedTypes<ItemOf<Match>>, Known>>;
type IfKnown<Type, Known> = string extends Type ? string : [
    Type
] extends [
    Known
] ? Type : string;
type QueryOf<Type extends string> = QueryItemOf<Type> | readonly QueryItemOf<Type>[];
interface QueryItemOf<Type extends string> {
    readonly types?: readonly Type[] | undefined;
    readonly tags?: readonly string[] | undefined;
}
type WithUnless<Options, Type extends string> = Omit<Options, "unless"> & {
    readonly unless?: (Omit<ConflictingEvents, "match"> & {
        readonly match?: QueryOf<Type> | undefined;
    }) | undefined;
};
type KnownQuery<Match, Type extends string> = [
    Match
] extends [
    never
] ? Match : QueryOf<AllowedTypes<Match, Type>>;
type AllowedTypes<Match, Type extends string> = string extends NamedTypes<ItemOf<Match>> ? string : Type;
type AnyQuery = EventQuery | undefined;
type ItemOf<Match> = Match extends readonly (infer Item)[] ? Item : Match;
type NamedTypes<Item> = Item extends unknown ? Extract<Field<Item, "types">, readonly unknown[]>[number] : never;
type MatchedTypes<Item> = Item extends {
    readonly types: readonly (infer Type)[];
} ? Type : string;
type OfType<Event, Type> = string extends Type ? Event : Event extends {
    readonly type: infer Own;
} ? [
    Own & Type
] extends [
    never
] ? never : Event : Event;
type FoldLog = Pick<BasicLogApi, "read"> & Partial<Pick<BasicLogApi, "history">>;
type DecisionLog = FoldLog & Pick<BasicLogApi, "append"> & Partial<Pick<BasicLogApi, "appendAll">>;
interface Snapshot<State> {
    state: State;
    position: string;
}
interface FoldOptions<State, Event = LogEvent, Match = EventQuery> {
    match?: Match | undefined;
    in?: ReadTopics | undefined;
    initial(): State;
    evolve(state: State, event: Event): State;
    cache?: string | undefined;
    snapshot?: Readonly<Snapshot<State>> | undefined;
    attemptsMax?: number | undefined;
    signal?: AbortSignalLike | undefined;
    clock?: Clock | undefined;
}
interface DecideOptions<State, Event = LogEvent, Match = EventQuery> extends FoldOptions<State, Event, Match> {
    timeoutMs?: number | undefined;
    idempotencyKey?: string | undefined;
}
type Decision<Event = Payload | NewEvent, Type extends string = string> = Event | readonly Event[] | DecidedWrite<Event, Type>;
interface DecidedWrite<Event = Payload | NewEvent, Type extends string = string> {
    readonly events: readonly Event[];
    readonly others?: readonly {
        readonly topic: string;
        readonly events: readonly Event[];
    }[] | undefined;
    readonly schedule?: readonly WithUnless<ScheduleEntry<Event>, Type>[] | undefined;
    readonly unschedule?: readonly UnscheduleEntry[] | undefined;
}
interface DecideResult<State, Event = Payload | NewEvent> {
    state: State;
    events: readonly Event[];
    receipt: Receipt | undefined;
    attempts: number;
    repeated?: boolean;
    otherReceipts?: Receipt[];
    position?: string;
}
type Callback<State, Decided = Decision> = (state: State) => Decided | PromiseLike<Decided>;
type CallbackOn<Log, State> = Log extends unknown ? Callback<State, Decision<NewEventOf<Log>, EventTypeOf<Log>>> : never;
declare function decide<Log extends DecisionLog, State, const Match extends AnyQuery = undefined>(log: Log, topic: string, options: DecideOptions<State, Matching<StoredEventOf<Log>, Match>, KnownQuery<Match, EventTypeOf<Log>>> & ({
    cache: string;
} | {
    snapshot: unknown;
}), callback: CallbackOn<Log, State>): Promise<DecideResult<State, NewEventOf<Log>> & {
    position: string;
}>;
declare function decide<Log extends DecisionLog, State, const Match extends AnyQuery = undefined>(log: Log, topic: string, options: DecideOptions<State, Matching<StoredEventOf<Log>, Match>, KnownQuery<Match, EventTypeOf<Log>>>, callback: CallbackOn<Log, State>): Promise<DecideResult<State, NewEventOf<Log>>>;
declare function fold<Log extends FoldLog, State, const Match extends AnyQuery = undefined>(log: Log, topic: string, options: FoldOptions<State, Matching<StoredEventOf<Log>, Match>, KnownQuery<Match, EventTypeOf<Log>>>): Promise<Snapshot<State>>;
declare function escapeTopic(text: string): string;
export { AbortSignalLike, AppendAllOptions, AppendEntry, AppendOptions, BasicLogApi, BucketStatus, ByteSink, Clock, ConflictingEvents, ConsistencyOptions, Consumer, ConsumerDescription, ConsumerOptions, Cursor, CursorApi, CursorCommitOptions, CursorDescription, CursorPosition, CursorReadOptions, Database, DeadLetterAction, Delivery, DescribeConsumerOptions, Durability, ErasureOptions, EventLog, EventLogApi, EventLogOptions, EventOf, EventQuery, EventReader, EventReference, EventShape, ExportOptions, FailedEvent, GoetheError, HistogramBucket, HistogramOptions, HistoryOptions, HistoryResult, ImportOptions, KeepFormat, LogBucket, LogEvent, LogFeature, NackOptions, NewEvent, OwnCursorOptions, OwnCursorsOptions, OwnReplayOptions, Payload, Position, ProjectionDescription, ProjectionReport, ProjectionState, ReadOptions, ReadTopics, Reader, Receipt, RedactOptions, RedactResult, ReplayResult, ReportOptions, Retention, RunOutcome, ScheduleEntry, ScheduleOptions, ScheduledOptions, SeekOptions, SegmentSpace, TopicDescription, TopicSelector, TopicsOptions, TransferResult, TrimOptions, TrimResult, UnscheduleEntry, VerifyOptions, VerifyStep, WaitingEvent, decide, escapeTopic, fold };
export type { AllowedTypes, AnyQuery, Commit, DecideOptions, DecideResult, DecidedWrite, Decision, DecisionLog, EventTypeOf, FoldLog, FoldOptions, KnownQuery, LogEventMap, LogStatus, Matching, NewEventOf, OwnDeleteOptions, OwnDelivery, OwnErasureOptions, Snapshot, StoredEventOf, TypedLog, WithUnless };
