import { s as EventReference, f as ConsumerOptions, t as NackOptions, j as DescribeConsumerOptions, B as Expectation, F as ProducerSequence, w as Recurrence, v as ConflictingEvents, h as ReplayOptions, D as DeadLetterAction } from "./projection-api-BqQCrz2Q.js";
import { P as Position, R as ReadTopics, T as TopicSelector, a as ReadOptions, f as CheckedQuery, L as LogEvent, A as AbortSignalLike, e as EventAttributes, k as DatabaseSnapshot, D as Database, b as EventReader } from "./database-Dk03eryW.js";
import { K as KeyRange } from "./keyspace-Yy9R5uO8.js";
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
declare function isBefore(from: ReadOptions["from"]): from is {
    readonly before: bigint;
};
declare function startOf(from: ReadOptions["from"]): Position | undefined;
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
    readonly selector: CheckedTopics;
}
declare function checkCursorTopics(topics: ReadTopics): CursorTopics;
declare function nameOfPrefix(prefix: string): string;
declare function isOverSeveral(name: string): boolean;
declare function topicsOfCursor(name: string): ReadTopics;
declare function describeTopics(name: string): string;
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
    isRemote: boolean;
    readonly endsWithLog: boolean;
    usesRun: boolean;
    inFlight: number;
    unstoredAcks: number;
    nextAcks: number;
}
interface InstanceProgram extends Partial<Pick<GroupInstance, "isRemote" | "endsWithLog">> {
    readonly busyKeys?: readonly string[];
    readonly formerName?: string | undefined;
}
type DeliveryStage = "reserved" | "sent" | "begun";
interface Lease {
    event: LogEvent;
    isRedacted?: true;
    readonly task: Task;
    readonly attempt: number;
    readonly instance: GroupInstance;
    stage: DeliveryStage;
    deadlineMs: number;
    hadGrace?: true;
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
declare function checkConsumerOptions(selector: ReadTopics, options?: ConsumerOptions): CheckedConsumer;
declare function checkNack(options: NackOptions): void;
declare function checkDescribeConsumer(selector: ReadTopics, consumer: string, options?: DescribeConsumerOptions): {
    topics: CursorTopics;
    limit: number;
};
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
    recurrence?: Recurrence | undefined;
    unless: ConflictingEvents | undefined;
}
interface ScheduleChanges {
    removed: WaitingName[];
    added: CheckedSchedule[];
}
interface KeyContent {
    shape: string;
    digest: string | undefined;
}
interface PartKey extends KeyContent {
    tag: string;
    query: CheckedQuery;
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
    idempotency?: {
        idempotencyKey: string;
        fingerprint: string | undefined;
    } | undefined;
    key?: PartKey | undefined;
}
interface AppendRequest {
    parts: readonly AppendPart[];
}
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
    get hasKeys(): boolean;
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
declare function checksumOfBlock(bytes: Uint8Array, end?: number): number;
declare function crc32OfBlock(bytes: Uint8Array): number;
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
interface HandlerTurn {
    readonly ready: Promise<unknown> | undefined;
    end(): void;
}
interface Place {
    isOver: boolean;
    readonly next: (() => void)[];
}
declare class RunningHandlers {
    readonly consumers: Map<string, Map<string | bigint, Place>>;
    enter(consumer: string, event: LogEvent, orderBy: string | undefined): HandlerTurn;
}
declare function shareHandlers(log: object, handlers: RunningHandlers): void;
declare function waitForHandlers(handlers: RunningHandlers, clock: Clock): Promise<void>;
declare const replayConsumer = "dead-letter-replay";
interface OwnReplayOptions extends ReplayOptions {
    within?: readonly TopicSelector[] | undefined;
}
declare function checkReplay(topic: string, options?: OwnReplayOptions): {
    match: CheckedQuery | undefined;
    limit: number;
};
declare function checkSettle(topic: string, id: bigint, action: DeadLetterAction): void;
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
    matchedBy(_query: CheckedQuery): this;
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
    readonly isTorn?: boolean;
    rewind?(id: bigint): void;
}
type OpenSource = () => Promise<RangeSource>;
interface Drain {
    take(events: LogEvent[]): Promise<boolean>;
}
interface RemovalFeed {
    listener: {
        noteRemoval(topic: string, isErasure: boolean): void;
        clear(): void;
    } | undefined;
    readonly isSettled: boolean;
    settle(): Promise<void>;
    mark(): number;
    hasSince(mark: number, topics: CheckedTopics): boolean;
}
declare class Reader<Event extends LogEvent = LogEvent> implements EventReader<Event> {
    #private;
    hasTornBlocks?: boolean;
    removals?: RemovalFeed;
    constructor(open: OpenSource, bounds: ReaderBounds, _unused?: unknown);
    [Symbol.asyncIterator](): AsyncIterableIterator<Event>;
    batches(): AsyncIterableIterator<Event[]>;
    close(): Promise<void>;
    blocks(): AsyncGenerator<BlockRange[]>;
    load(_bytesMax: number): LogEvent[] | undefined | Promise<LogEvent[] | undefined>;
    toArray(drain: Drain | undefined): Promise<Event[]>;
    toArray(): Promise<Event[]>;
}
export { BlockRange as B, checkSelector as E, describeTopics as F, encodeBlock as J, isOverSeveral as K, isTopicList as L, nameOfPrefix as M, payloadBytesInBlock as N, replayConsumer as P, topicsArgument as Q, RunningHandlers as R, topicsOfCursor as U, OpenReads as V, StoreScan as Y, Block as b, checkDescribeConsumer as d, checkSettle as e, checksumOfBlock as f, crc32OfBlock as g, startOf as h, isBefore as i, Reader as p, blockHeaderBytes as q, checkConsumerOptions as r, shareHandlers as s, checkCursorTopics as t, checkIdOrTime as u, checkNack as v, waitForHandlers as w, checkPosition as x, checkReadTopics as y, checkReplay as z };
export type { Lease as $, AppendPart as A, CursorTopics as C, Drain as D, GroupInstance as G, HandlerTurn as H, InstanceProgram as I, OpenSource as O, ScheduleChanges as S, Task as T, WaitingName as W, ScanOptions as X, AppendRequest as Z, InstanceOptions as _, CheckedTopics as a, ConsumerSettings as a0, OwnReplayOptions as a1, StoreEntry as c, CheckedPosition as j, ReaderBounds as k, CheckedConflict as l, CheckedSchedule as m, CheckedSelector as n, RangeSource as o };
