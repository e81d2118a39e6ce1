import { W as Expectation, $ as ProducerSequence, a3 as DatabaseSnapshot, D as Database, q as Durability, a4 as OperationOptions, d as Retention, F as AbortSignalLike, o as Receipt, G as GoetheError, P as Position, T as TopicSelector, m as EventReference, L as LogEvent, l as EventReader, M as ConsumerApi, Q as Delivery, N as CursorOptions, O as CursorsOptions } from "./errors-D7LXlVQk.js";
import { C as Clock } from "./clock-9CJvtKIW.js";
interface AppendPart {
    topic: string;
    payloads: readonly Uint8Array[];
    expect: Expectation | undefined;
    producer: ProducerSequence | undefined;
    time: bigint | undefined;
}
interface AppendRequest {
    parts: readonly AppendPart[];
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
interface KeyRange {
    gt?: Uint8Array;
    gte?: Uint8Array;
    lt?: Uint8Array;
    lte?: Uint8Array;
}
declare const keyspaceNames: readonly [
    "events",
    "commits",
    "index",
    "cursors",
    "topics",
    "producers",
    "meta"
];
type KeyspaceName = (typeof keyspaceNames)[number];
declare class Keyspace {
    readonly name: KeyspaceName;
    readonly prefix: Uint8Array;
    constructor(name: KeyspaceName, parentPrefix: string);
    owns(key: Uint8Array): boolean;
    key(rest: Uint8Array | string): Uint8Array;
    idKey(id: bigint): Uint8Array;
    topicPrefix(topic: Uint8Array | string): Uint8Array;
    nameKey(topic: string, name: string): Uint8Array;
    text(key: Uint8Array): string;
    names(key: Uint8Array): {
        topic: string;
        name: string;
    };
    topic(key: Uint8Array): string;
    topicAndId(key: Uint8Array): {
        topic: string;
        id: bigint;
    };
    range(): KeyRange;
    rangeOf(start: Uint8Array | string): KeyRange;
}
type Keyspaces = Readonly<Record<KeyspaceName, Keyspace>>;
type StoreEntry = [
    key: Uint8Array,
    value: Uint8Array
];
interface ScanOptions {
    reverse?: boolean;
    limit?: number;
    keysOnly?: boolean;
    snapshot?: DatabaseSnapshot | undefined;
}
declare class StoreScan {
    #private;
    constructor(root: Database, range: KeyRange, options: ScanOptions, countRead: () => void);
    next(size?: number): Promise<StoreEntry[]>;
    close(): Promise<void>;
    [Symbol.asyncIterator](): AsyncGenerator<StoreEntry, void, undefined>;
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
    private constructor();
    static open(database: Database, durability: "os" | "fsync"): Promise<Store>;
    get(key: Uint8Array, snapshot?: DatabaseSnapshot): Promise<Uint8Array | undefined>;
    getMany(keys: Uint8Array[]): Promise<(Uint8Array | undefined)[]>;
    first(range: KeyRange, options?: {
        reverse?: boolean;
        snapshot?: DatabaseSnapshot | undefined;
    }): Promise<StoreEntry | undefined>;
    scan(range: KeyRange, options?: ScanOptions): StoreScan;
    snapshot(): DatabaseSnapshot | undefined;
    write(operations: readonly StoreOperation[]): Promise<void>;
    confirm(): Promise<void>;
    validate(operations: readonly StoreOperation[]): Promise<void>;
    close(): Promise<void>;
    release(): void;
}
declare class ProducerStates extends LoadedStates<ProducerResults> {
    constructor(store: Store);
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
declare class TopicState {
    readonly topic: string;
    readonly eventsPrefix: Uint8Array;
    readonly indexPrefix: Uint8Array;
    record: TopicRecord | undefined;
    lastId: bigint;
    lastSequence: number;
    bytes: number;
    constructor(topic: string, store: Store);
    get trimmed(): TopicRecord["trimmed"];
    eventKey(id: bigint): Uint8Array;
    indexKey(start: bigint): Uint8Array;
    forget(): void;
}
declare class TopicStates extends LoadedStates<TopicState> {
    constructor(store: Store);
}
interface WorkOptions extends AppendRequest {
    readonly bytes: number;
    readonly signal?: AbortSignalLike | undefined;
    readonly alone?: boolean;
    prepare?(): Promise<void>;
    operations?(): StoreOperation[];
}
declare class Work implements AppendRequest {
    #private;
    readonly parts: readonly AppendPart[];
    readonly bytes: number;
    readonly options: WorkOptions | undefined;
    readonly resolve: (receipts: Receipt[]) => void;
    readonly reject: (error: unknown) => void;
    stopListening: (() => void) | undefined;
    constructor(parts: readonly AppendPart[], bytes: number, options: WorkOptions | undefined, resolve: (receipts: Receipt[]) => void, reject: (error: unknown) => void);
    get settled(): boolean;
    settle(): void;
}
interface Commit {
    lastId: bigint;
    events: number;
    bytes: number;
    durationMs: number;
}
interface CommitterOptions {
    store: Store;
    states: TopicStates;
    producers: ProducerStates;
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
    close(reason: () => GoetheError): Promise<void>;
}
type CursorListener = (change: "moved" | "taken" | "deleted") => void;
type CursorChange = (record: CursorRecord) => CursorRecord;
interface CursorChangeExtras {
    parts?: readonly AppendPart[];
    operations?: readonly StoreOperation[];
}
declare class CursorStore {
    #private;
    constructor(store: Store, committer: Committer);
    read(topic: string, consumer: string): Promise<CursorRecord | undefined>;
    change(topic: string, consumer: string, change: CursorChange, extras?: CursorChangeExtras): Promise<CursorRecord>;
    takeOver(topic: string, consumer: string, hold?: boolean): Promise<CursorRecord>;
    delete(topic: string, consumer: string): Promise<void>;
    tell(topic: string, consumer: string, change: Parameters<CursorListener>[0]): void;
    reload(): void;
    listen(topic: string, consumer: string, listener: CursorListener): () => void;
    forget(topic: string, consumer: string): void;
    forgetTopic(topic: string): void;
}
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
interface PlacementContext {
    states: TopicStates;
    cursors: CursorStore;
    placeBefore(topic: string, position: CheckedPosition): Promise<EventReference>;
}
type Placement = (before: CursorRecord, place: EventReference) => CursorRecord;
interface InstanceOptions {
    maxInFlight: number;
    ackTimeoutMs: number;
    maxAttempts: number;
    deadLetter: string | undefined;
}
interface GroupInstance {
    readonly options: InstanceOptions;
    held: number;
    unstoredAcks: number;
    nextAcks: number;
}
interface Held {
    readonly event: LogEvent;
    readonly attempt: number;
    readonly instance: GroupInstance;
    deadline: bigint;
    outcome: Promise<void> | "lost" | undefined;
    onLost: ((why: unknown) => void) | undefined;
}
interface GroupCursorContext {
    clock: Clock;
    cursors: CursorStore;
    placeCursor(topic: string, consumer: string, position: CheckedPosition, placement: Placement): Promise<CursorRecord>;
}
interface DeliverySourceContext {
    follow(topic: string, begin: () => Promise<CheckedPosition>): EventReader;
    readOne(topic: string, id: bigint): Promise<LogEvent | undefined>;
}
interface GroupContext extends GroupCursorContext, DeliverySourceContext {
    onDeadLetter(event: LogEvent, deadLetter: string, attempts: number): void;
    onEnd(group: ConsumerGroup): void;
}
declare class ConsumerGroup {
    #private;
    readonly topic: string;
    readonly consumer: string;
    constructor(context: GroupContext, topic: string, consumer: string, from: CheckedPosition);
    get failure(): unknown;
    join(options: InstanceOptions): GroupInstance;
    leave(instance: GroupInstance, reason: GoetheError): Promise<void>;
    take(instance: GroupInstance): Promise<Held>;
    takeReady(instance: GroupInstance, countMax: number): Held[];
    storeAttempts(): Promise<void>;
    ack(held: Held): Promise<void>;
    nack(held: Held, delayMs: number): Promise<void>;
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
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
    take(countMax: number): Promise<OwnDelivery[]>;
}
interface OwnDelivery extends Delivery {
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
declare function checkCursor(topic: string, consumer: string, hold: unknown): void;
declare function checkReference(event: EventReference, topic: string): EventReference;
interface OwnCursorsOptions extends CursorsOptions {
    prefix?: string | undefined;
}
declare function checkCursors(options: CursorsOptions): CursorsOptions & {
    limit: number;
};
declare class Block {
    #private;
    readonly topic: string;
    readonly bytes: Uint8Array;
    readonly firstId: bigint;
    readonly firstSequence: number;
    readonly count: number;
    constructor(topic: string, bytes: Uint8Array);
    static decode(topic: string, bytes: Uint8Array): Block;
    get lastId(): bigint;
    get lastSequence(): number;
    get payloadBytes(): number;
    events(): LogEvent[];
    slice(from: number, to: number): LogEvent[];
}
declare class BlockError extends Error {
}
declare class BlockRange {
    readonly block: Block;
    readonly from: number;
    readonly to: number;
    constructor(block: Block, from: number, to: number);
    static between(block: Block, firstId: bigint, lastId: bigint): BlockRange;
    get count(): number;
    first(count: number): BlockRange;
    last(count: number): BlockRange;
    events(): LogEvent[];
}
interface ReaderBounds {
    reverse: boolean;
    limit: number;
    to: bigint | undefined;
}
interface RangeSource {
    next(): Promise<BlockRange[] | undefined>;
    close(): Promise<void>;
}
type OpenSource = () => Promise<RangeSource>;
declare class Reader implements EventReader {
    #private;
    constructor(open: OpenSource, bounds: ReaderBounds);
    [Symbol.asyncIterator](): AsyncIterableIterator<LogEvent>;
    batches(): AsyncIterableIterator<LogEvent[]>;
    blocks(): AsyncGenerator<BlockRange[]>;
    toArray(): Promise<LogEvent[]>;
}
export { type AppendPart as A, Block as B, type ConsumerSettings as C, type OpenSource as O, type PlacementContext as P, type ReaderBounds as R, Store as S, type CheckedPosition as a, type CheckedSelector as b, BlockError as c, BlockRange as d, type RangeSource as e, Reader as f, checkCursor as g, checkCursors as h, checkIdOrTime as i, checkPosition as j, checkReference as k, checkSelector as l, type OwnCursorOptions as m, type CursorCommitOptions as n, type Commit as o, Consumer as p, type OwnCursorsOptions as q, type BatchOperation as r, type OwnDelivery as s };
