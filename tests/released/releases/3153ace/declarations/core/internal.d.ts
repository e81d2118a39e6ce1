import { b as CursorOwner, i as CursorName, R as ReadStart } from "./collect-events-DjO8VTh5.js";
import { AppendPart } from "./contract.js";
export { h as DeclaredHolds, D as Drain, F as FutureStarts, a as RunningHandlers, j as checkDescribeConsumer, k as checkSetHold, l as checkSettle, m as checksumOfBlock, n as crc32OfBlock, o as hasLimit, p as isBefore, s as shareHandlers, q as startOf, w as waitForHandlers } from "./collect-events-DjO8VTh5.js";
import { LeaderJournal } from "./contract.js";
export { p as pendingErasureOfAll, s as startOfText, u as uint64BigEndian } from "./copied-entries-CwIa1FyE.js";
export { E as EventIndex, b as EventSearch, F as FoundEvents, H as Hit } from "./database-C3X-HT8G.js";
export { a as appendEntryFields, b as appendOptionNames, c as busyKeysMax, d as checkInstance, e as checkRunScheduled, f as checkTrim, g as epochNamesMax, h as exactTrim, i as formatDuration, j as handlerTimeoutMsDefault, l as labelBytesMax, r as reportedError, k as runAckTimeoutMsMin, s as scheduleEntryFields, w as withoutKeys } from "./dead-letter-nNsGpe8B.js";
export { D as DeliveryShell, E as EngineFacts, a as ExportOrigin, F as Finding, K as KnownRetentions, P as PGliteDatabase, b as bad, c as checkPauseConsumer, e as engineFactsOf, d as erasing, f as exactHistogram, g as good, h as hasLoss, i as isBytes, j as isDate, k as isError, l as isMap, m as isOfRemainingRuns, n as isPGlite, o as isPromise, p as isSet, q as journalOfWarning, r as movedTimeWarning, s as onlyMarksPlace, t as originOfExport, u as pglitePool, v as plainTopicOf, w as prefixedTag, x as retentionsOf, y as runsAbout, z as seekByReads, A as setSilenceTimer, B as shareRetentions, C as warnOfRedaction, G as warnOfUnmovedHolds, H as warnOfWildcard, I as warnOfWildcardRetention, J as warning, L as watchTimes } from "./unmoved-holds-wKm7bvmz.js";
import { AbortSignalLike, ReadOptions, LogEvent } from "./engine.js";
import { ConsumerOptions } from "./engine.js";
import { Clock } from "./engine.js";
import { WarnOptions } from "./engine.js";
export { a as SettlingAction, c as checkHistory, d as deliveryEndedError, e as emitWarning, i as isPermanent, b as isSilenced, p as pointOfId, f as pointOfText, t as textOfPoint, w as warn, g as warnOnce, h as warningText } from "./warn-BRC4yGNl.js";
export { e as eventKeysPrefix, f as formatKey, i as isPackKey, a as isPendingErasureKey, b as isReadLater, l as logIdKey, p as packPrefixes } from "./log-keys-wpqLbh3h.js";
export { A as Attendance } from "./handover-B2CdPxD3.js";
export { i as itemsOf } from "./event-query-C1OaZV05.js";
export { nextTurn } from "./basics.js";
import { GoetheError } from "./basics.js";
import "./store-scan-Wf16xjl-.js";
import "./keyspace-D0kUlnjz.js";
interface JobContext {
    clock: Clock;
    committer: {
        readonly failure: GoetheError | undefined;
    };
    onError(error: GoetheError): void;
}
type Work = () => Promise<boolean | void>;
declare class BackgroundJob {
    #private;
    constructor(context: JobContext, work: Work);
    get isPlanned(): boolean;
    get isRunning(): boolean;
    get isClosed(): boolean;
    begin(): void;
    beginIn(delayMs: number, { keepsProcess }?: {
        keepsProcess?: boolean | undefined;
    }): void;
    postpone(delayMs: number): void;
    cancel(): void;
    ended(): Promise<void>;
    close(): Promise<void>;
}
declare class EventWalk {
    #private;
    tagCount: number;
    end: number;
    begin(bytes: Uint8Array): void;
    get hasTags(): boolean;
    seek(index: number): void;
    withType<Result>(use: TextUse<Result>): Result | undefined;
    withTag<Result>(number: number, use: TextUse<Result>): Result;
    write(id: bigint, checksum: number, target: Uint8Array, begin: number): number;
}
type TextUse<Result> = (bytes: Uint8Array, from: number, to: number) => Result;
declare function bytesOfText(text: string): Uint8Array;
declare function putText(bytes: Uint8Array, begin: number, text: string): number;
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
declare function fingerprintOf(parts: readonly AppendPart[]): string;
declare function checkAwaited(log: unknown): void;
declare function checkReadable(log: {
    read?: unknown;
}): void;
type StartOptions = Pick<ConsumerOptions, "inheritProgress" | "onWarning" | "signal">;
declare class LateStart {
    #private;
    constructor(owner: CursorOwner, name: CursorName, start: bigint, options: StartOptions);
    get isOver(): boolean;
    mustWait(): Promise<boolean>;
    untilOver(): Promise<void>;
    sleep(delayMsMax: number, signal: AbortSignalLike | undefined): Promise<void>;
    end(): void;
}
interface ReadRange {
    readonly from: ReadStart | undefined;
    readonly to: bigint | undefined;
    readonly since: bigint | undefined;
    readonly until: bigint | undefined;
    readonly reverse: boolean;
}
declare function rangeOf(options: ReadOptions, clock: Clock, warnings?: WarnOptions): ReadRange;
declare const newEventFields: readonly string[];
declare function plainCopy<Value extends object>(value: Value, known: readonly string[]): Value;
declare const blankScheduledAfter: {
    readonly $scheduledAfter: "00000000000000000000";
};
interface EpochName {
    readonly name: string;
    readonly epoch: number;
    readonly afterLsn: number;
    readonly endLsn?: number | undefined;
}
declare const epochNamesKey = "!bucket!epochs";
declare class EpochNames {
    #private;
    all: readonly EpochName[];
    constructor(journal: LeaderJournal);
    load(): Promise<void>;
    get hasOwn(): boolean;
    get isOvertaken(): boolean;
    continueIfNamed(): Promise<void>;
    nameOwn(): Promise<void>;
}
declare function orderKeysOf(event: LogEvent, orderBy: string): string[];
declare function limitKeyOf(event: LogEvent, by: string): string;
declare function checkLabel(what: string, label: unknown): void;
interface EventBatches {
    next(): Promise<IteratorResult<LogEvent[], undefined>>;
    return(): Promise<unknown>;
    readonly isStale?: boolean;
    rewind?(unread: readonly LogEvent[]): void;
}
declare class EventIterator implements AsyncIterableIterator<LogEvent> {
    #private;
    constructor(batches: EventBatches, onEnd: () => void);
    [Symbol.asyncIterator](): this;
    next(): Promise<IteratorResult<LogEvent, undefined>>;
    return(): Promise<IteratorResult<LogEvent, undefined>>;
}
declare const underlyingLog: unique symbol;
declare function readableJson(value: unknown, indent?: number): string | undefined;
declare function allowCopies({ prototype }: {
    prototype: object;
}): void;
declare class PriorityQueue<Item> {
    #private;
    constructor(orderOf: (item: Item) => number | bigint);
    get size(): number;
    get first(): Item | undefined;
    add(item: Item): void;
    take(): Item | undefined;
    clear(): void;
}
export { BackgroundJob, ByteCache, CursorOwner, EpochNames, EventIterator, EventWalk, LateStart, PriorityQueue, allowCopies, blankScheduledAfter, bytesOfText, checkAwaited, checkLabel, checkReadable, epochNamesKey, fingerprintOf, limitKeyOf, newEventFields, orderKeysOf, plainCopy, putText, rangeOf, readableJson, underlyingLog };
export type { EpochName, ReadRange };
