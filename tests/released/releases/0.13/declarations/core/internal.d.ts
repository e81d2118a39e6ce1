import { a as CursorOwner, G as CursorName, d as ReadStart } from "./collect-events-C3s3jfFS.js";
import { AppendPart } from "./contract.js";
export { h as DeclaredHolds, D as Drain, J as FutureStarts, R as RunningHandlers, K as checkDescribeConsumer, L as checkSetHold, M as checkSettle, N as checksumOfBlock, O as crc32OfBlock, P as cursorOwner, Q as hasLimit, T as isBefore, U as selects, V as shareHandlers, X as startOf, Y as waitForHandlers, Z as withServerDefaults } from "./collect-events-C3s3jfFS.js";
import { LeaderJournal } from "./contract.js";
export { D as DateParts, k as bytesOfBase64, m as datePartsOf, o as offsetMinutesOf, n as pendingErasureOfAll, s as startOfText, q as timeOfParts, v as uint64BigEndian } from "./copied-entries-BUDJZc3E.js";
export { E as EventIndex, b as EventSearch, F as FoundEvents, H as Hit } from "./database-CPvm8V9p.js";
import { Clock } from "./engine.js";
import { AbortSignalLike, ReadTopics, ReadOptions, LogEvent } from "./engine.js";
import { TemporalTime } from "./index.js";
export { r as appendEntryFields, s as appendOptionNames, u as busyKeysMax, v as checkInstance, w as checkRunScheduled, x as checkTime, y as checkTrim, z as epochNamesMax, A as exactTrim, B as formatDuration, D as futureTimeMsMax, E as handlerTimeoutMsDefault, F as labelBytesMax, G as metadataDepthMax, H as producerResultsMax, I as reportedError, J as runAckTimeoutMsMin, K as scheduleEntryFields, L as withoutKeys } from "./dead-letter-omS7wbTs.js";
export { D as DeliveryShell, E as EngineFacts, a as ExportOrigin, F as Finding, K as KnownRetentions, P as PGliteDatabase, b as bad, c as checkDeleteOptions, d as checkPauseConsumer, e as checkRetryNow, f as engineFactsOf, g as erasing, h as exactHistogram, i as excuseHold, j as good, k as hasConditions, l as hasLoss, m as holdOfProjection, n as isBytes, o as isDate, p as isError, q as isMap, r as isOfRemainingRuns, s as isPGlite, t as isPromise, u as isSet, v as journalOfWarning, w as movedTimeWarning, x as onlyMarksPlace, y as originOfExport, z as pglitePool, A as plainTopicOf, B as prefixedTag, C as retentionsOf, G as reusedSequenceWarning, H as runsAbout, I as seekByReads, J as setSilenceTimer, L as shareRetentions, M as warnOfRedaction, N as warnOfReusedSequence, O as warnOfUnmovedHolds, Q as warnOfWildcard, R as warnOfWildcardRetention, S as warnOfWildcardUnschedule, T as warning, U as watchTimes, V as withoutIndex } from "./unmoved-holds-DV0Rz_gP.js";
import { BasicLogApi, TopicsOptions, ConsumerOptions, Payload, NewEvent } from "./engine.js";
import { WarnOptions } from "./engine.js";
export { a as SettlingAction, c as checkHistory, d as deliveryEndedError, e as emitWarning, i as isPermanent, f as isSilenced, p as pointOfId, g as pointOfText, t as textOfPoint, w as warn, h as warnOnce, j as warningText } from "./warn-DkIV1QTV.js";
export { e as eventKeysPrefix, f as formatKey, b as isPackKey, c as isPendingErasureKey, d as isReadLater, g as logIdKey, p as packPrefixes } from "./log-keys-DzDYr0gD.js";
export { A as Attendance } from "./handover-i2NTBcVp.js";
export { i as itemsOf } from "./event-query-CbioObqY.js";
export { nextTurn } from "./basics.js";
import { GoetheError } from "./basics.js";
import "./store-scan-gUSI-k5D.js";
import "./keyspace-CMZSF06z.js";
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
declare function pause(clock: Clock, delayMs: number, signal: AbortSignalLike, kind?: "background"): Promise<void>;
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
declare function firstTopic(log: Pick<BasicLogApi, "topics">, topics: ReadTopics, filter: TopicsOptions): Promise<string | undefined>;
type StartOptions = Pick<ConsumerOptions, "inheritProgress" | "onWarning" | "signal">;
declare class LateStart {
    #private;
    constructor(owner: Pick<CursorOwner, "log" | "starts">, name: CursorName, start: bigint, options: StartOptions);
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
declare function isTemporal(value: unknown): value is TemporalTime;
declare function conversionHint(value: unknown): string;
declare function warnOfMisleadingZone(timeZone: string): void;
declare class TimeZone {
    #private;
    constructor(name: string);
    get isUtc(): boolean;
    offsetAt(timeMs: number): number;
    changeIn(fromMs: number, untilMs: number): number;
    firstTimeAt(wallMs: number): number;
}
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
    last: LogEvent | undefined;
    constructor(batches: EventBatches, onEnd: () => void);
    [Symbol.asyncIterator](): this;
    next(): Promise<IteratorResult<LogEvent, undefined>>;
    return(): Promise<IteratorResult<LogEvent, undefined>>;
}
declare const checkedNewEventKey: unique symbol;
declare const checkedEventKey: unique symbol;
declare const inStepSpanKey: unique symbol;
declare const servedLayerKey: unique symbol;
declare const uncheckedKey: unique symbol;
interface SchemaHooks {
    [checkedNewEventKey](event: unknown): Payload | NewEvent;
    [checkedEventKey](event: LogEvent): LogEvent;
}
interface TracingHooks {
    [inStepSpanKey]<Result>(step: TracedStep, work: () => Promise<Result>): Promise<Result>;
}
interface TracedStep {
    readonly workflow: string;
    readonly run: string;
    readonly name: string;
    readonly attempt: number;
}
interface ServedLayer<Log> {
    readonly wrapper: object;
    readonly inner: object;
    wrap(log: Log): Log;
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
    toArray(): Item[];
    add(item: Item): void;
    take(): Item | undefined;
    clear(): void;
}
export { BackgroundJob, ByteCache, CursorOwner, EpochNames, EventIterator, EventWalk, LateStart, PriorityQueue, TimeZone, allowCopies, blankScheduledAfter, bytesOfText, checkAwaited, checkLabel, checkReadable, checkedEventKey, checkedNewEventKey, conversionHint, epochNamesKey, fingerprintOf, firstTopic, inStepSpanKey, isTemporal, limitKeyOf, newEventFields, orderKeysOf, pause, plainCopy, putText, rangeOf, readableJson, servedLayerKey, uncheckedKey, underlyingLog, warnOfMisleadingZone };
export type { EpochName, ReadRange, SchemaHooks, ServedLayer, TracedStep, TracingHooks };
