import { E as EventLogApi, B as BasicLogApi } from "./api-Uv7MbZE4.js";
import { u as ReadTopics, a8 as ProjectionState, a9 as FailedEvent, D as Database, c as Durability, aa as DatabaseSnapshot, M as GoetheError, ab as OperationOptions, ac as KeepFormat, x as LogFeature, F as Retention, l as EventReference, k as AbortSignalLike, R as Receipt, L as LogEvent, m as EventReader, ad as NackOptions, r as Delivery, i as CursorApi, o as CursorReadOptions, T as TopicSelector, j as Position, C as ConsistencyOptions, n as CursorPosition, ae as TrimResult, af as SegmentSpace, ag as BucketStatus, y as ErasureOptions, E as EventLogOptions, P as Payload, N as NewEvent, A as AppendOptions, e as AppendEntry, ah as AppendAllOptions, a as ScheduleOptions, b as ScheduledOptions, W as WaitingEvent, ai as EventShape, v as ReadOptions, aj as EventOf, w as SeekOptions, ak as ConsumerOptions, G as TopicsOptions, al as TopicDescription, am as HistogramOptions, an as HistogramBucket, ao as CursorDescription, ap as ProjectionDescription, H as ProjectionReport, J as ReportOptions, aq as TrimOptions, z as RedactOptions, ar as RedactResult, as as ReplayResult, at as VerifyOptions, au as VerifyStep, B as ByteSink, q as ExportOptions, av as TransferResult, I as ImportOptions, K as LogBucket, aw as EventQuery, ax as ConflictingEvents, S as ScheduleEntry, U as UnscheduleEntry } from "./options-CmCLvCWo.js";
import { EventAttributes } from "./contract.js";
export { d as AppendConditions, ay as ArgumentError, az as ByteSinkWriter, g as Consistency, aA as ConsumerApi, aB as CursorOptions, aC as CursorsOptions, h as DeadLetterOrigin, s as EventHandler, aD as EventPlace, aE as EventQueryItem, aF as Expectation, aG as GoetheErrorCode, aH as GoetheErrorDetails, aI as GoetheErrorOptions, aJ as IdleOptions, Q as Interval, aK as ProducerSequence, aL as ProjectionError, aM as Redaction, aN as ReplayOptions, t as RunOptions, aO as ScheduleClock, aP as TransferProgress, X as assert, aQ as errorCodes, aR as holdFormat, aS as isGoetheError, a7 as unreachable } from "./options-CmCLvCWo.js";
import { C as Clock } from "./clock-C8UYWNcJ.js";
export { s as systemClock } from "./clock-C8UYWNcJ.js";
import { P as Keyspaces, Q as OpenReads, K as KeyRange, e as StoreEntry, T as ScanOptions, U as StoreScan, V as AppendRequest, X as CursorTopics, Y as InstanceOptions, Z as GroupInstance, _ as Held, $ as ConsumerSettings, O as OwnCursorOptions, a0 as CursorCommitOptions, k as Reader, a1 as OwnCursorsOptions, a2 as OwnReplayOptions } from "./reader-OQbSXU9I.js";
import { CheckedQuery, Block, AppendPart, CheckedConflict, CheckedSelector, CheckedPosition, ConsumerShell, CheckedTopics } from "./contract.js";
export { a3 as BatchOperation, B as BlockRange } from "./reader-OQbSXU9I.js";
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
    report?: StoredReport | undefined;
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
    get isOn(): boolean;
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
    load(name: string, read?: (name: string) => Promise<State>): Promise<State>;
    replace(name: string, state: State): void;
    invalidate(name: string): void;
    offer(name: string, state: State): boolean;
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
    readonly writesMax: number;
    reads: number;
    readonly openReads: OpenReads;
    private constructor();
    static open(database: Database, durability: "os" | "fsync"): Promise<Store>;
    getNow(keys: readonly Uint8Array[], borrows?: boolean): (Uint8Array | undefined)[] | undefined;
    get(key: Uint8Array, snapshot?: DatabaseSnapshot): Promise<Uint8Array | undefined>;
    getMany(keys: Uint8Array[], snapshot?: DatabaseSnapshot): Promise<(Uint8Array | undefined)[]>;
    first(range: KeyRange, options?: {
        reverse?: boolean;
        snapshot?: DatabaseSnapshot | undefined;
    }): Promise<StoreEntry | undefined>;
    scan(range: KeyRange, options?: ScanOptions): StoreScan;
    scanBack(range: Required<Pick<KeyRange, "gte" | "lt">>, key: Uint8Array, options?: ScanOptions): Promise<StoreScan>;
    noteDamage(error: GoetheError): void;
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
type BlockIds = readonly number[];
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
interface IndexedLog {
    readonly intervalNs: bigint;
    lastId(): bigint;
}
declare class TopicCensus {
    #private;
    constructor(store: Store, log: IndexedLog);
    excludes(prefix: Uint8Array): boolean;
    lastInterval(prefix: Uint8Array): bigint | undefined;
    noteEntry(key: Uint8Array): void;
    noteSearch(): Promise<void>;
}
interface FirstEvent extends EventReference {
    readonly trimmedId: bigint;
    readonly trimmedBytes: number;
}
type Landmark = Pick<Block, "lastId" | "firstSequence" | "count">;
declare class TopicState {
    readonly topic: string;
    readonly eventsPrefix: Uint8Array;
    readonly indexPrefix: Uint8Array;
    record: TopicRecord | undefined;
    lastId: bigint;
    lastSequence: number;
    bytes: number;
    earlierBlocks: BlockIds | undefined;
    first: FirstEvent | undefined;
    landmarks: Landmark[] | undefined;
    constructor(topic: string, store: Store);
    get trimmed(): TopicRecord["trimmed"];
    eventKey(id: bigint): Uint8Array;
    indexKey(start: bigint): Uint8Array;
    forget(): void;
}
declare class TopicStates extends LoadedStates<TopicState> {
    #private;
    readonly census: TopicCensus;
    constructor(store: Store, log: IndexedLog);
    indexedNow(topic: string): TopicState | undefined;
    loadWithEntries(topic: string): Promise<{
        state: TopicState;
        entries: StoreEntry[] | undefined;
    }>;
    protected readNow(topic: string): TopicState | undefined;
}
interface WorkOptions extends AppendRequest {
    readonly bytes: number;
    readonly signal?: AbortSignalLike | undefined;
    readonly alone?: boolean;
    prepare?(): Promise<void>;
    operations?(receipts: readonly Receipt[]): StoreOperation[];
    isLazy?(): boolean;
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
type Key = string | number;
declare class ByteCache {
    #private;
    readonly bytesMax: number;
    constructor(bytesMax: number);
    get bytes(): number;
    get(key: Key): object | undefined;
    set(key: Key, value: object, bytes: number): void;
    delete(key: Key): void;
}
declare class JoinedBlocks {
    #private;
    readonly topic: string;
    constructor(topic: string);
    get length(): number;
    get events(): number;
    get bytes(): number;
    get capacity(): number;
    get lastId(): bigint | undefined;
    add(...blocks: readonly Block[]): void;
    decoded(firstId: bigint): LogEvent[];
    at(index: number): Block;
    indexOf(id: bigint): number;
}
declare class AnswerEvents {
    #private;
    events: number;
    bytes: number;
    lastId: bigint;
    constructor(topic: string);
    get capacity(): number;
    add(events: readonly LogEvent[]): void;
    decoded(firstId: bigint): LogEvent[];
    encoded(): JoinedBlocks;
}
interface Answer {
    readonly key: string;
    readonly events: AnswerEvents;
    upTo: bigint;
    readonly changes: number;
}
declare class AnswerCache {
    #private;
    constructor(cache: ByteCache, ages: LabelAges);
    get(topic: string, query: CheckedQuery): Answer | undefined;
    isComplete({ lastId }: TopicState, query: CheckedQuery, upTo: bigint): boolean;
    events(state: TopicState, query: CheckedQuery, firstId: bigint): LogEvent[] | undefined;
    freeUpTo(topic: string, query: CheckedQuery, after: bigint): bigint;
    blocks(answer: Answer): JoinedBlocks;
    extend(query: CheckedQuery, after: bigint, appended: readonly LogEvent[]): void;
    begin(topic: string, query: CheckedQuery): Answer;
    copy(topic: string, query: CheckedQuery): Answer;
    keep(answer: Answer): void;
    isStale({ changes }: Answer): boolean;
    forgetAll(): void;
    drop({ key }: Answer): void;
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
    states: TopicStates;
    producers: ProducerStates;
    memory: BlockMemory;
    ages: LabelAges;
    answers: AnswerCache;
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
    get failure(): GoetheError | undefined;
    submit(work: Work): void;
    commit(options: WorkOptions): Promise<Receipt[]>;
    change(plan: () => Promise<StoreOperation[]>): Promise<void>;
    close(reason: () => GoetheError): Promise<void>;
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
    isLazy?: WorkOptions["isLazy"];
}
declare class CursorStore {
    #private;
    constructor(store: Store, format: StoreFormat, committer: Committer);
    get holds(): number;
    read(topic: string, consumer: string): Promise<CursorRecord | undefined>;
    inTurn<Found>(topic: string, consumer: string, lookup: Promise<Found>): Promise<Found>;
    change(topic: string, consumer: string, change: CursorChange, extras?: CursorChangeExtras): Promise<CursorRecord>;
    changeAll(names: readonly CursorName[], change: (records: readonly CursorRecord[]) => readonly CursorRecord[]): Promise<void>;
    takeOver(topic: string, consumer: string, settings: (before: CursorRecord) => Partial<CursorRecord>): Promise<CursorRecord>;
    delete(topic: string, consumer: string): Promise<void>;
    tell(topic: string, consumer: string, news: CursorNews): void;
    reload(): void;
    listen(topic: string, consumer: string, listener: CursorListener): () => void;
    forget(topic: string, consumer: string): void;
    forgetTopic(topic: string): void;
}
interface PlacementContext {
    states: TopicStates;
    cursors: CursorStore;
    placeBefore(topics: CheckedSelector, position: CheckedPosition): Promise<EventReference>;
}
type Placement = (before: CursorRecord, place: EventReference) => CursorRecord;
interface GroupCursorContext {
    clock: Clock;
    elapsedMs(): number;
    cursors: CursorStore;
    placeCursor(topics: CursorTopics, consumer: string, position: CheckedPosition, placement: Placement): Promise<CursorRecord>;
}
interface DeliverySourceContext {
    follow(topics: CheckedSelector, from: CheckedPosition, match: CheckedQuery | undefined, onCaughtUp: (last: EventReference) => void): EventReader;
    readFrom(topic: string, id: bigint): EventReader;
    hasAfter(topics: CheckedSelector, id: bigint, match: CheckedQuery | undefined): Promise<boolean>;
    readOne(topic: string, id: bigint): Promise<LogEvent | undefined>;
}
type Redactor = (event: LogEvent) => LogEvent | undefined;
interface GroupContext extends GroupCursorContext, DeliverySourceContext {
    confirm(): Promise<void>;
    onFull(held: number, retries: number): void;
    onNarrowed(after: bigint): void;
    onDeadLetter(event: LogEvent, deadLetter: string, attempts: number, error: string | undefined): void;
    onEnd(group: ConsumerGroup): void;
}
declare class ConsumerGroup {
    #private;
    constructor(context: GroupContext, topics: CursorTopics, consumer: string, from: CheckedPosition);
    get failure(): unknown;
    join(options: InstanceOptions): GroupInstance;
    leave(instance: GroupInstance, reason: GoetheError): Promise<void>;
    take(instance: GroupInstance): Promise<Held>;
    takeReady(instance: GroupInstance, countMax: number): Held[];
    idle(instance: GroupInstance, waitForRetries: boolean, signal: AbortSignalLike | undefined): Promise<void>;
    send(held: Held): void;
    begin(held: Held): void;
    storeAttempt(held: Held): Promise<void>;
    ack(held: Held): Promise<void>;
    nack(held: Held, { delayMs, error }: NackOptions): Promise<void>;
    release(held: Held): void;
    extend(held: Held): void;
    reads(topic: string): boolean;
    redact(redact: Redactor): void;
    fail(error: unknown): void;
    end(reason: unknown): Promise<void>;
}
declare class Consumer extends ConsumerShell<OwnDelivery> {
    #private;
    constructor(topic: string, consumer: string, settings: ConsumerSettings, clock: Clock, group: () => ConsumerGroup);
    protected closeNow(): Promise<void>;
    take(countMax: number): Promise<OwnDelivery[]>;
    reserve(countMax: number): Promise<OwnDelivery[]>;
    protected nextDelivery(): Promise<IteratorResult<OwnDelivery, undefined>>;
    protected waitUntilIdle(waitForRetries: boolean, signal: AbortSignalLike | undefined): Promise<void>;
}
interface OwnDelivery extends Delivery {
    send(): void;
    begin(): void;
    release(): void;
    onLost(callback: (why: unknown) => void): void;
}
interface TrackContext {
    store: Store;
    states: TopicStates;
    lastId(): bigint;
    readOne(topic: string, id: bigint): Promise<LogEvent | undefined>;
}
interface CursorContext extends PlacementContext, TrackContext {
    clock: Clock;
    readFrom(topics: CheckedTopics, begin: () => Promise<CheckedPosition>, options: Omit<CursorReadOptions, "from"> & {
        match?: CheckedQuery | undefined;
    }): EventReader;
    assertOpen(): void;
}
declare class Cursor implements CursorApi {
    #private;
    readonly topic: string;
    readonly consumer: string;
    constructor(context: CursorContext, topics: TopicSelector, consumer: string, options?: OwnCursorOptions);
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
    appendDue(): Promise<void>;
    read<Shape extends EventShape = never>(topics: ReadTopics, options?: ReadOptions): Reader<EventOf<Shape>>;
    seek(topic: string, position: Position, options?: SeekOptions): Promise<LogEvent | undefined>;
    cursor(topics: TopicSelector, consumer: string, options?: OwnCursorOptions): Cursor;
    consumer(selector: TopicSelector, consumer: string, options?: ConsumerOptions): Consumer;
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
    setRetention(topic: string, retention: Retention | null): Promise<void>;
    enforceRetention(): Promise<void>;
    deleteTopic(topic: string, options?: OwnDeleteOptions): Promise<void>;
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
type DecisionLog = Pick<BasicLogApi, "read" | "append">;
interface DecideOptions<State, Event = LogEvent, Match = EventQuery> {
    match?: Match | undefined;
    in?: ReadTopics | undefined;
    initial(): State;
    evolve(state: State, event: Event): State;
    attemptsMax?: number | undefined;
    timeoutMs?: number | undefined;
    signal?: AbortSignalLike | undefined;
    clock?: Clock | undefined;
}
type Decision<Event = Payload | NewEvent, Type extends string = string> = Event | readonly Event[] | DecidedWrite<Event, Type>;
interface DecidedWrite<Event = Payload | NewEvent, Type extends string = string> {
    readonly events: readonly Event[];
    readonly schedule?: readonly WithUnless<ScheduleEntry<Event>, Type>[] | undefined;
    readonly unschedule?: readonly UnscheduleEntry[] | undefined;
}
interface DecideResult<State, Event = Payload | NewEvent> {
    state: State;
    events: readonly Event[];
    receipt: Receipt | undefined;
    attempts: number;
}
type Callback<State, Decided = Decision> = (state: State) => Decided | PromiseLike<Decided>;
type CallbackOn<Log, State> = Log extends unknown ? Callback<State, Decision<NewEventOf<Log>, EventTypeOf<Log>>> : never;
declare function decide<Log extends DecisionLog, State, const Match extends AnyQuery = undefined>(log: Log, topic: string, options: DecideOptions<State, Matching<StoredEventOf<Log>, Match>, KnownQuery<Match, EventTypeOf<Log>>>, callback: CallbackOn<Log, State>): Promise<DecideResult<State, NewEventOf<Log>>>;
declare function escapeTopic(text: string): string;
export { AbortSignalLike, AppendAllOptions, AppendEntry, AppendOptions, BasicLogApi, BucketStatus, ByteSink, Clock, ConflictingEvents, ConsistencyOptions, Consumer, ConsumerOptions, Cursor, CursorApi, CursorCommitOptions, CursorDescription, CursorPosition, CursorReadOptions, Database, Delivery, Durability, ErasureOptions, EventLog, EventLogApi, EventLogOptions, EventOf, EventQuery, EventReader, EventReference, EventShape, ExportOptions, FailedEvent, GoetheError, HistogramBucket, HistogramOptions, ImportOptions, KeepFormat, LogBucket, LogEvent, LogFeature, NackOptions, NewEvent, OwnCursorOptions, OwnCursorsOptions, OwnReplayOptions, Payload, Position, ProjectionDescription, ProjectionReport, ProjectionState, ReadOptions, ReadTopics, Reader, Receipt, RedactOptions, RedactResult, ReplayResult, ReportOptions, Retention, ScheduleEntry, ScheduleOptions, ScheduledOptions, SeekOptions, SegmentSpace, TopicDescription, TopicSelector, TopicsOptions, TransferResult, TrimOptions, TrimResult, UnscheduleEntry, VerifyOptions, VerifyStep, WaitingEvent, decide, escapeTopic };
export type { AllowedTypes, AnyQuery, Commit, DecideOptions, DecideResult, DecidedWrite, Decision, DecisionLog, EventTypeOf, KnownQuery, LogEventMap, LogStatus, Matching, NewEventOf, OwnDeleteOptions, OwnDelivery, OwnErasureOptions, StoredEventOf, TypedLog, WithUnless };
