import { j as Position, u as ReadTopics, T as TopicSelector, aw as EventQuery, l as EventReference, L as LogEvent, ak as ConsumerOptions, k as AbortSignalLike, ad as NackOptions, f as EventAttributes, aF as Expectation, aK as ProducerSequence, ax as ConflictingEvents, aa as DatabaseSnapshot, D as Database, r as Delivery, aA as ConsumerApi, s as EventHandler, t as RunOptions, aJ as IdleOptions, M as GoetheError, aB as CursorOptions, ab as OperationOptions, aC as CursorsOptions, aN as ReplayOptions, m as EventReader } from "./options-CmCLvCWo.js";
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
type CheckedTopics = CheckedSelector | {
    type: "list";
    topics: readonly string[];
    matches(topic: string): boolean;
};
declare function checkReadTopics(topics: ReadTopics): CheckedTopics;
declare function isTopicList(topics: ReadTopics): topics is readonly string[];
declare function topicsArgument(checked: CheckedTopics): ReadTopics;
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
    event: LogEvent;
    isRedacted?: true;
    readonly task: Task;
    readonly attempt: number;
    readonly instance: GroupInstance;
    stage: DeliveryStage;
    deadlineMs: number;
    outcome: Promise<void> | "lost" | undefined;
    onLost: ((why: unknown) => void) | undefined;
}
interface ConsumerSettings extends InstanceOptions {
    signal: AbortSignalLike | undefined;
}
interface CheckedConsumer extends ConsumerSettings {
    topics: CursorTopics;
    from: CheckedPosition;
}
declare function checkConsumerOptions(selector: TopicSelector, options?: ConsumerOptions): CheckedConsumer;
declare function checkNack(options: NackOptions): void;
interface CheckedConflict {
    selector: CheckedTopics;
    query: CheckedQuery | undefined;
    after: bigint;
}
interface WaitingName {
    topic: string;
    key: string;
}
interface CheckedSchedule extends WaitingName {
    payload: Uint8Array;
    attributes: EventAttributes | undefined;
    atMs: number | undefined;
    delayMs: number | undefined;
    unless: ConflictingEvents | undefined;
}
interface ScheduleChanges {
    removed: WaitingName[];
    added: CheckedSchedule[];
}
interface AppendPart {
    topic: string;
    payloads: readonly Uint8Array[];
    attributes?: readonly (EventAttributes | undefined)[] | undefined;
    expect: Expectation | undefined;
    unless?: CheckedConflict | undefined;
    producer: ProducerSequence | undefined;
    time: bigint | undefined;
    keepRecords?: true | undefined;
    changes?: ScheduleChanges | undefined;
}
interface AppendRequest {
    parts: readonly AppendPart[];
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
    "labels",
    "meta"
];
type KeyspaceName = (typeof keyspaceNames)[number];
declare const writtenOncePrefixes: readonly string[];
declare class Keyspace {
    readonly name: KeyspaceName;
    readonly prefix: Uint8Array;
    constructor(name: KeyspaceName, parentPrefix: string);
    owns(key: Uint8Array): boolean;
    key(rest: Uint8Array | string): Uint8Array;
    idKey(id: bigint): Uint8Array;
    topicPrefix(topic: Uint8Array | string): Uint8Array;
    blockKeys(names: readonly {
        topic: string;
        lastId: bigint;
    }[]): Uint8Array[];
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
declare class ReadGeneration {
    open: number;
    onEmpty: (() => void) | undefined;
    end(): void;
}
declare class OpenReads {
    #private;
    snapshots: number;
    begin(): ReadGeneration;
    watch(snapshot: DatabaseSnapshot): DatabaseSnapshot;
    ended(): Promise<void>;
}
type StoreEntry = [
    key: Uint8Array,
    value: Uint8Array
];
interface ScanOptions {
    reverse?: boolean;
    limit?: number;
    keysOnly?: boolean;
    needed?: number | undefined;
    bytesAtATime?: number | undefined;
    snapshot?: DatabaseSnapshot | undefined;
}
declare class StoreScan {
    #private;
    constructor(root: Database, range: KeyRange, options: ScanOptions, reads: OpenReads, countRead: () => void);
    peek(): Promise<StoreEntry | undefined>;
    next(): Promise<StoreEntry[]>;
    close(): Promise<void>;
    batches(): AsyncGenerator<StoreEntry[], void, undefined>;
    [Symbol.asyncIterator](): AsyncGenerator<StoreEntry, void, undefined>;
}
type Places = readonly number[];
interface AttributeLayout {
    readonly bytes: Uint8Array;
    readonly types: Places;
    readonly tags: Places;
    readonly metadata: Places;
    readonly typeOf: readonly number[];
    readonly tagsOf: readonly number[];
}
declare class BlockAttributes {
    #private;
    constructor(bytes: Uint8Array, count: number);
    get hasMetadata(): boolean;
    layout(): AttributeLayout;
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
declare function encodeBlock(firstId: bigint, firstSequence: number, payloads: readonly Uint8Array[], sizeBytes: number, attributes?: Uint8Array, ids?: Uint8Array, memory?: {
    take(length: number): Uint8Array;
}): Uint8Array;
declare class Block {
    #private;
    readonly topic: string;
    readonly bytes: Uint8Array;
    readonly firstId: bigint;
    readonly firstSequence: number;
    readonly count: number;
    isShared: boolean;
    constructor(topic: string, bytes: Uint8Array, events?: LogEvent[]);
    static decode(topic: string, bytes: Uint8Array): Block;
    get isMerged(): boolean;
    get lastId(): bigint;
    idAt(index: number): bigint;
    distanceAt(index: number): number;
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
    get payloadsAt(): number;
}
declare abstract class ConsumerShell<Delivered extends Delivery = Delivery> implements ConsumerApi {
    #private;
    readonly topic: string;
    readonly consumer: string;
    constructor(topic: string, consumer: string, clock: Clock, ackTimeoutMs: number);
    [Symbol.asyncIterator](): AsyncIterableIterator<Delivered>;
    run(handler: EventHandler, options?: RunOptions): Promise<void>;
    idle(options?: IdleOptions): Promise<void>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
    protected abstract nextDelivery(): Promise<IteratorResult<Delivered, undefined>>;
    protected abstract waitUntilIdle(waitForRetries: boolean, signal: AbortSignalLike | undefined): Promise<void>;
    protected abstract closeNow(): Promise<void>;
}
declare function consumerClosedError(): GoetheError;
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
    withoutCopies(selector: CheckedTopics): BlockRange;
    events(): LogEvent[];
}
interface ReaderBounds {
    reverse: boolean;
    limit: number;
    match?: CheckedQuery | undefined;
    withoutCopiesIn?: CheckedTopics | undefined;
    to: bigint | undefined;
}
interface RangeSource {
    next(): Promise<BlockRange[] | undefined>;
    close(): Promise<void>;
    readonly isStale?: boolean;
    rewind?(id: bigint): void;
}
type OpenSource = () => Promise<RangeSource>;
type Shortcut = (bytesMax?: number) => LogEvent[] | undefined | Promise<LogEvent[] | undefined>;
declare class Reader<Event extends LogEvent = LogEvent> implements EventReader<Event> {
    #private;
    constructor(open: OpenSource, bounds: ReaderBounds, shortcut?: Shortcut);
    [Symbol.asyncIterator](): AsyncIterableIterator<Event>;
    batches(): AsyncIterableIterator<Event[]>;
    close(): Promise<void>;
    blocks(): AsyncGenerator<BlockRange[]>;
    load(bytesMax: number): ReturnType<Shortcut>;
    toArray(): Promise<Event[]>;
}
export { BlockRange as B, encodeBlock as D, isOverSeveral as E, isTopicList as F, keyspaceNames as G, nameOfPrefix as H, payloadBytesInBlock as I, replayConsumer as J, topicsArgument as L, topicsOfCursor as M, writtenOncePrefixes as N, OpenReads as Q, StoreScan as U, Block as a, ConsumerShell as h, Reader as k, blockHeaderBytes as l, checkConsumerOptions as m, checkCursor as n, checkCursorTopics as o, checkCursors as p, checkIdOrTime as q, checkNack as r, checkPosition as s, checkQuery as t, checkReadTopics as u, checkReference as v, checkReplay as w, checkSelector as x, consumerClosedError as y, describeTopics as z };
export type { ConsumerSettings as $, AppendPart as A, CheckedTopics as C, KeyRange as K, OwnCursorOptions as O, Keyspaces as P, ReaderBounds as R, ScheduleChanges as S, ScanOptions as T, AppendRequest as V, WaitingName as W, CursorTopics as X, InstanceOptions as Y, GroupInstance as Z, Held as _, CursorCommitOptions as a0, OwnCursorsOptions as a1, OwnReplayOptions as a2, BatchOperation as a3, CheckedSelector as b, CheckedQuery as c, CheckedPosition as d, StoreEntry as e, CheckedConflict as f, CheckedSchedule as g, OpenSource as i, RangeSource as j };
