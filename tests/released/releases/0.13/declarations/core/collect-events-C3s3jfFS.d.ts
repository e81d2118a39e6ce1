import { d as ConsumerOptions, Q as NackOptions, c as CloseConsumerOptions, X as DescribeConsumerOptions, V as PostponeOptions, Y as Expectation, Z as ProducerSequence, _ as Recurrence, u as ConflictingEvents, B as BasicLogApi, g as EventReference, x as CursorApi, $ as ReplayOptions, a0 as DeadLetterAction } from "./api-BDzZlhjq.js";
import { C as CheckedQuery } from "./event-query-CbioObqY.js";
import { P as Position, R as ReadTopics, c as TopicSelector, g as ReadOptions, A as AbortSignalLike, a as EventAttributes, L as LogEvent } from "./read-api-CKI4iON8.js";
import { C as Clock } from "./clock-CQl-z6gy.js";
import { G as GoetheError } from "./errors-DpqNbtks.js";
declare const beyondAllIds: bigint;
declare function atMostBeyond(id: bigint): bigint;
type CheckedPosition = {
    type: "start";
} | {
    type: "end";
    lastId?: bigint;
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
type ReadStart = Position | {
    readonly before: bigint;
};
declare function isBefore(from: ReadOptions["from"]): from is {
    readonly before: bigint;
};
declare function startOf(from: ReadStart | undefined): Position | undefined;
declare function checkNoTime(sequence: number, { topic, lastSequence }: {
    topic: string;
    lastSequence: number;
}): void;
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
declare function readsTopic(topics: CheckedTopics, topic: string): boolean;
declare function isTopicList(topics: ReadTopics): topics is readonly string[];
declare function topicsArgument(checked: CheckedTopics): ReadTopics;
declare function selects(topics: ReadTopics, topic: string): boolean;
declare function checkSelector(selector: TopicSelector): CheckedSelector;
interface CursorTopics {
    readonly name: string;
    readonly selector: CheckedTopics;
}
declare const allTopics = "*";
declare const listMark: string;
declare function checkCursorTopics(topics: ReadTopics): CursorTopics;
declare function nameOfPrefix(prefix: string): string;
declare function isOverSeveral(name: string): boolean;
declare function topicsOfCursor(name: string): ReadTopics;
declare function describeTopics(name: string): string;
declare function shareTopic(one: CheckedTopics, other: CheckedTopics): boolean;
declare function areAmong(selector: CheckedTopics, allowed: readonly TopicSelector[]): boolean;
interface LimitNumbers {
    readonly concurrency: number | undefined;
    readonly count: number | undefined;
    readonly perMs: number | undefined;
}
interface CheckedLimit extends LimitNumbers {
    readonly name: string;
    readonly priority: number;
}
interface CheckedLimitEach extends LimitNumbers {
    readonly by: string;
}
declare function hasLimit({ limit, limitEach, }: Pick<ConsumerOptions, "limit" | "limitEach">): boolean;
declare function checkConsumerLimit({ limit, priority }: ConsumerOptions): CheckedLimit | undefined;
declare function checkLimitEach({ limitEach }: ConsumerOptions): CheckedLimitEach | undefined;
interface RetryDelays {
    retryDelayMs: number;
    retryDelayMsMax: number;
    delayFirstRetry?: boolean;
}
declare function retryDelayMs(sequence: number, attempt: number, { retryDelayMs: firstMs, retryDelayMsMax: maxMs, delayFirstRetry }: RetryDelays): number;
declare const ackTimeoutMsDefault = 30000;
declare const consumerOptionNames: readonly string[];
interface InstanceOptions extends RetryDelays {
    maxInFlight: number;
    ackTimeoutMs: number;
    maxAttempts: number;
    deadLetter: string | undefined;
    lastAttemptAlone?: boolean | undefined;
    aloneMs: number;
    match: CheckedQuery | undefined;
    orderBy: string | undefined;
    limit?: CheckedLimit | undefined;
    limitEach?: CheckedLimitEach | undefined;
    inheritProgress?: boolean;
    hold?: boolean | undefined;
    onWarning?(message: string): void;
}
interface ConsumerSettings extends InstanceOptions {
    inheritProgress: boolean;
    onWarning(message: string): void;
    signal: AbortSignalLike | undefined;
    start?: Position;
}
interface CheckedConsumer extends ConsumerSettings {
    topics: CursorTopics;
    from: CheckedPosition;
}
declare function checkConsumerOptions(selector: ReadTopics, options?: ConsumerOptions, clock?: Clock): CheckedConsumer;
declare function withServerDefaults(options: ConsumerOptions): ConsumerOptions;
declare function checkNack(options: NackOptions): void;
declare function checkClose(options: CloseConsumerOptions | undefined): number | undefined;
declare function checkPostpone(options: PostponeOptions | undefined): number;
declare function checkDescribeConsumer(selector: ReadTopics, consumer: string, options?: DescribeConsumerOptions): {
    topics: CursorTopics;
    limit: number;
    backlog: boolean;
};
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
interface CursorName {
    readonly topic: string;
    readonly consumer: string;
}
type StartsLog = Pick<BasicLogApi, "read" | "cursor" | "cursors">;
declare class FutureStarts {
    #private;
    readonly clock: Clock;
    readonly sleepers: Set<() => void>;
    constructor(clock: Clock);
    get isClosed(): boolean;
    isAhead(start: Position | undefined): boolean;
    isUnreached(log: StartsLog, topics: string, start: Position | undefined): Promise<boolean>;
    warningOfMove(log: StartsLog, cursor: CursorName, target: Position | undefined, place?: EventReference): Promise<string | undefined>;
    close(): void;
}
type GapWatch = (events: readonly LogEvent[]) => Promise<Damage | undefined> | undefined;
interface Damage {
    readonly error: GoetheError;
    readonly intactCount: number;
}
type WatchedLog = Pick<BasicLogApi, "topics" | "read" | "cursors">;
declare class MissedEvents {
    #private;
    constructor(log: WatchedLog, clock: Clock);
    noteMove(cursor: CursorName): void;
    watch(cursor: CursorApi, start: EventReference, isChosen: boolean): Promise<GapWatch>;
}
interface StartingCursor extends CursorName {
    startsAnew(): Promise<boolean>;
    saveStart(from: Position): Promise<void>;
}
declare class NewCursors {
    #private;
    warnIfStartsAnew(cursor: StartingCursor): Promise<void>;
}
interface CursorOwner {
    readonly log: StartsLog;
    readonly starts: FutureStarts;
    readonly newCursors: NewCursors;
    readonly missed: MissedEvents;
}
declare function cursorOwner(log: StartsLog & Pick<BasicLogApi, "topics">, clock: Clock): CursorOwner;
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
interface Holder {
    readonly topic: string;
    readonly consumer: string;
}
type SetHold = (topics: string, consumer: string, hold: boolean) => Promise<unknown>;
declare class DeclaredHolds {
    #private;
    constructor(setHold: SetHold);
    addConsumer<Consumer extends Holder>(consumer: Consumer, options?: ConsumerOptions): Consumer;
    addCursor(cursor: Holder): void;
    leaveTo(cursor: Holder): void;
    flush(): void;
    after<Result>(call: () => Promise<Result>): Promise<Result>;
}
declare function checkSetHold(topics: ReadTopics, consumer: string, hold: boolean): CursorTopics;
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
    get heldBytes(): number;
    get isShared(): boolean;
    first(count: number): BlockRange;
    last(count: number): BlockRange;
    matching(query: CheckedQuery): BlockRange;
    matchedBy(_query: CheckedQuery): this;
    withoutCopies(selector: CheckedTopics): BlockRange;
    events(): LogEvent[];
}
interface Drain {
    take(events: LogEvent[]): Promise<boolean>;
}
export { BlockRange as B, topicsArgument as E, topicsOfCursor as F, FutureStarts as J, checkDescribeConsumer as K, checkSetHold as L, checkSettle as M, checksumOfBlock as N, crc32OfBlock as O, cursorOwner as P, hasLimit as Q, RunningHandlers as R, isBefore as T, selects as U, shareHandlers as V, startOf as X, waitForHandlers as Y, withServerDefaults as Z, ackTimeoutMsDefault as a7, allTopics as a8, areAmong as a9, atMostBeyond as aa, beyondAllIds as ab, checkClose as ac, checkConsumerLimit as ad, checkLimitEach as ae, checkNoTime as af, checkPostpone as ag, consumerOptionNames as ah, listMark as ai, readsTopic as aj, retryDelayMs as ak, shareTopic as al, Block as f, DeclaredHolds as h, blockHeaderBytes as k, checkConsumerOptions as l, checkCursorTopics as m, checkIdOrTime as n, checkNack as o, checkPosition as p, checkReadTopics as q, checkReplay as r, checkSelector as s, describeTopics as t, encodeBlock as u, isOverSeveral as v, isTopicList as w, nameOfPrefix as x, payloadBytesInBlock as y, replayConsumer as z };
export type { CheckedLimit as $, AppendPart as A, ConsumerSettings as C, Drain as D, CursorName as G, HandlerTurn as H, InstanceOptions as I, ScheduleChanges as S, WaitingName as W, KeyContent as _, CursorOwner as a, CheckedLimitEach as a0, AppendRequest as a1, CheckedConsumer as a2, LimitNumbers as a3, OwnReplayOptions as a4, PartKey as a5, RetryDelays as a6, CursorTopics as b, CheckedTopics as c, ReadStart as d, CheckedSchedule as e, CheckedPosition as g, CheckedConflict as i, CheckedSelector as j };
