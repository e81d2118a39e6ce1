import { l as Position, T as TopicSelector, ae as EventQuery, E as EventAttributes, ag as Expectation, ak as ProducerSequence, z as Store, L as LogEvent, o as Retention, J as EventReference, a6 as AbortSignalLike, aq as StoreOperation, R as Receipt, ar as StoreFormat, O as GoetheError, H as EventReader, e as NackOptions, aa as ConsumerApi, i as Delivery, j as EventHandler, k as RunOptions, as as OperationOptions, ab as CursorOptions, ac as CursorsOptions, al as ReplayOptions } from "./store-format-9B2nuilQ.js";
import { C as Clock } from "./clock-C8UYWNcJ.js";
type CheckedPosition = {
    type: "start";
} | {
    type: "end";
} | {
    type: "id";
    id: bigint;
} | {
    type: "sequence";
    sequence: number;
} | {
    type: "cursor";
    consumer: string;
};
declare function checkPosition(position: Position, singleTopic: boolean): CheckedPosition;
declare function checkIdOrTime(name: string, value: unknown): bigint;
type CheckedSelector = {
    type: "topic";
    topic: string;
} | {
    type: "prefix";
    prefix: string;
    matches(topic: string): boolean;
};
declare function checkSelector(selector: TopicSelector): CheckedSelector;
interface CursorTopics {
    readonly name: string;
    readonly selector: CheckedSelector;
}
declare function checkCursorTopics(topics: TopicSelector): CursorTopics;
declare function nameOfPrefix(prefix: string): string;
declare function isOverSeveral(name: string): boolean;
declare function topicsOfCursor(name: string): TopicSelector;
declare function describeTopics(name: string): string;
interface Term {
    readonly text: string;
    readonly bytes: Uint8Array;
}
interface QueryTerms {
    readonly types: readonly Term[] | undefined;
    readonly tags: readonly Term[];
}
interface CheckedQuery {
    readonly items: readonly QueryTerms[];
}
declare function checkQuery(match: EventQuery | undefined): CheckedQuery | undefined;
interface CheckedConflict {
    selector: CheckedSelector;
    query: CheckedQuery | undefined;
    after: bigint;
}
interface AppendPart {
    topic: string;
    payloads: readonly Uint8Array[];
    attributes?: readonly (EventAttributes | undefined)[] | undefined;
    expect: Expectation | undefined;
    unless?: CheckedConflict | undefined;
    producer: ProducerSequence | undefined;
    time: bigint | undefined;
}
interface AppendRequest {
    parts: readonly AppendPart[];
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
    constructor(store: Store);
}
declare class BlockAttributes {
    #private;
    constructor(bytes: Uint8Array, count: number);
    get hasMetadata(): boolean;
    terms(): {
        types: string[];
        tags: string[];
    };
    hashes(): Uint32Array;
    events(): readonly (EventAttributes | undefined)[];
    pick(indexes: readonly number[]): (EventAttributes | undefined)[];
    matching(query: CheckedQuery, from: number, to: number): number[];
}
declare const blockHeaderBytes = 28;
declare function payloadBytesInBlock(payloadBytes: number): number;
declare function encodeBlock(firstId: bigint, firstSequence: number, payloads: readonly Uint8Array[], sizeBytes: number, attributes?: Uint8Array, ids?: Uint8Array): Uint8Array;
declare class Block {
    #private;
    readonly topic: string;
    readonly bytes: Uint8Array;
    readonly firstId: bigint;
    readonly firstSequence: number;
    readonly count: number;
    constructor(topic: string, bytes: Uint8Array, events?: LogEvent[]);
    static decode(topic: string, bytes: Uint8Array): Block;
    get isMerged(): boolean;
    get lastId(): bigint;
    idAt(index: number): bigint;
    indexOf(id: bigint): number;
    consecutiveFrom(index: number): number;
    get lastSequence(): number;
    get payloadBytes(): number;
    payloadBytesBefore(index: number): number;
    events(): LogEvent[];
    slice(from: number, to: number): LogEvent[];
    pick(indexes: readonly number[]): LogEvent[];
    get attributes(): BlockAttributes | undefined;
    withoutAttributes(): Block;
    get hasAttributes(): boolean;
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
    readonly indexPrefix: Uint8Array;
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
    constructor(store: Store, log: IndexedLog);
}
interface WorkOptions extends AppendRequest {
    readonly bytes: number;
    readonly signal?: AbortSignalLike | undefined;
    readonly alone?: boolean;
    prepare?(): Promise<void>;
    operations?(): StoreOperation[];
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
declare class ByteCache {
    #private;
    constructor(bytesMax: number);
    get bytes(): number;
    get(key: string): object | undefined;
    set(key: string, value: object, bytes: number): void;
    delete(key: string): void;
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
interface Answer {
    readonly key: string;
    readonly events: JoinedBlocks;
    upTo: bigint;
    readonly changes: number;
}
declare class AnswerCache {
    #private;
    changes: number;
    constructor(cache: ByteCache, ages: LabelAges);
    get(topic: string, query: CheckedQuery): Answer | undefined;
    isComplete({ lastId }: TopicState, query: CheckedQuery, upTo: bigint): boolean;
    events(state: TopicState, query: CheckedQuery, firstId: bigint): LogEvent[] | undefined;
    extend(query: CheckedQuery, after: bigint, appended: readonly LogEvent[]): void;
    begin(topic: string, query: CheckedQuery): Answer;
    keep(answer: Answer): void;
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
    change(topic: string, consumer: string, change: CursorChange, extras?: CursorChangeExtras): Promise<CursorRecord>;
    changeAll(names: readonly CursorName[], change: (records: readonly CursorRecord[]) => readonly CursorRecord[]): Promise<void>;
    takeOver(topic: string, consumer: string, hold?: boolean): Promise<CursorRecord>;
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
interface Task extends EventReference {
    readonly topic: string;
}
interface RetryDelays {
    retryDelayMs: number;
    retryDelayMsMax: number;
}
interface InstanceOptions extends RetryDelays {
    maxInFlight: number;
    ackTimeoutMs: number;
    maxAttempts: number;
    deadLetter: string | undefined;
    match: CheckedQuery | undefined;
    orderBy: string | undefined;
}
interface GroupInstance {
    readonly options: InstanceOptions;
    held: number;
    unstoredAcks: number;
    nextAcks: number;
}
type DeliveryStage = "reserved" | "sent" | "begun";
interface Held {
    readonly event: LogEvent;
    readonly task: Task;
    readonly attempt: number;
    readonly instance: GroupInstance;
    stage: DeliveryStage;
    deadlineMs: number;
    outcome: Promise<void> | "lost" | undefined;
    onLost: ((why: unknown) => void) | undefined;
}
interface GroupCursorContext {
    clock: Clock;
    elapsedMs(): number;
    cursors: CursorStore;
    placeCursor(topics: CursorTopics, consumer: string, position: CheckedPosition, placement: Placement): Promise<CursorRecord>;
}
interface DeliverySourceContext {
    follow(topics: CheckedSelector, from: CheckedPosition, match: CheckedQuery | undefined, onCaughtUp: ((last: EventReference) => void) | undefined): EventReader;
    readFrom(topic: string, id: bigint): EventReader;
    readOne(topic: string, id: bigint): Promise<LogEvent | undefined>;
}
interface GroupContext extends GroupCursorContext, DeliverySourceContext {
    onFull(held: number, retries: number): void;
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
    send(held: Held): void;
    begin(held: Held): void;
    storeAttempt(held: Held): Promise<void>;
    ack(held: Held): Promise<void>;
    nack(held: Held, { delayMs, error }: NackOptions): Promise<void>;
    release(held: Held): void;
    extend(held: Held): void;
    fail(error: unknown): void;
    end(reason: unknown): Promise<void>;
}
interface ConsumerSettings extends InstanceOptions {
    signal: AbortSignalLike | undefined;
}
declare class Consumer implements ConsumerApi {
    #private;
    readonly topic: string;
    readonly consumer: string;
    constructor(topic: string, consumer: string, settings: ConsumerSettings, group: () => ConsumerGroup);
    [Symbol.asyncIterator](): AsyncIterableIterator<OwnDelivery>;
    run(handler: EventHandler, options?: RunOptions): Promise<void>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
    take(countMax: number): Promise<OwnDelivery[]>;
    reserve(countMax: number): Promise<OwnDelivery[]>;
}
interface OwnDelivery extends Delivery {
    send(): void;
    begin(): void;
    release(): void;
    onLost(callback: (why: unknown) => void): void;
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
interface OwnCursorOptions extends CursorOptions {
    session?: number | undefined;
}
declare function checkCursor(topics: TopicSelector, consumer: string, hold: unknown): CursorTopics;
declare function checkReference(event: EventReference, topics: string): EventReference;
interface OwnCursorsOptions extends CursorsOptions {
    prefix?: string | undefined;
    over?: string | undefined;
}
declare function checkCursors(options: CursorsOptions): CursorsOptions & {
    limit: number;
};
declare const replayConsumer = "dead-letter-replay";
interface OwnReplayOptions extends ReplayOptions {
    within?: readonly TopicSelector[] | undefined;
}
declare function checkReplay(topic: string, options?: OwnReplayOptions): {
    match: CheckedQuery | undefined;
    limit: number;
};
declare class BlockRange {
    #private;
    readonly block: Block;
    readonly from: number;
    readonly to: number;
    readonly picked: readonly number[] | undefined;
    constructor(block: Block, from: number, to: number, picked?: readonly number[]);
    static between(block: Block, firstId: bigint, lastId: bigint): BlockRange;
    within(firstId: bigint, lastId: bigint): BlockRange;
    get firstId(): bigint;
    get lastId(): bigint;
    get count(): number;
    first(count: number): BlockRange;
    last(count: number): BlockRange;
    matching(query: CheckedQuery): BlockRange;
    matchedBy(query: CheckedQuery): this;
    withoutCopies(selector: CheckedSelector): BlockRange;
    events(): LogEvent[];
}
interface ReaderBounds {
    reverse: boolean;
    limit: number;
    match?: CheckedQuery | undefined;
    withoutCopiesIn?: CheckedSelector | undefined;
    to: bigint | undefined;
}
interface RangeSource {
    next(): Promise<BlockRange[] | undefined>;
    close(): Promise<void>;
}
type OpenSource = () => Promise<RangeSource>;
declare class Reader<Event extends LogEvent = LogEvent> implements EventReader<Event> {
    #private;
    constructor(open: OpenSource, bounds: ReaderBounds, inMemory?: () => LogEvent[] | undefined);
    [Symbol.asyncIterator](): AsyncIterableIterator<Event>;
    batches(): AsyncIterableIterator<Event[]>;
    close(): Promise<void>;
    blocks(): AsyncGenerator<BlockRange[]>;
    toArray(): Promise<Event[]>;
}
export { BlockRange as B, Consumer as F, TopicStates as T, Block as a, Reader as h, blockHeaderBytes as i, checkCursor as j, checkCursorTopics as k, checkCursors as l, checkIdOrTime as m, checkPosition as n, checkQuery as o, checkReference as p, checkReplay as q, checkSelector as r, describeTopics as s, encodeBlock as t, isOverSeveral as u, nameOfPrefix as v, payloadBytesInBlock as w, replayConsumer as x, topicsOfCursor as y };
export type { AppendPart as A, ConsumerSettings as C, CursorCommitOptions as D, Commit as E, OwnCursorsOptions as G, OwnReplayOptions as H, BatchOperation as I, OwnDelivery as J, OpenSource as O, PlacementContext as P, ReaderBounds as R, CursorTopics as b, CheckedPosition as c, CheckedSelector as d, CheckedQuery as e, CheckedConflict as f, RangeSource as g, OwnCursorOptions as z };
