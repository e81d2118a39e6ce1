import { AppendPart } from "./contract.js";
export { f as DeclaredHolds, c as Drain, R as RunningHandlers, g as checkDescribeConsumer, h as checkSetHold, i as checkSettle, j as checksumOfBlock, k as crc32OfBlock, l as hasLimit, m as isBefore, s as shareHandlers, n as startOf, w as waitForHandlers, o as warnOfWildcard, p as warnOfWildcardRetention } from "./collect-events-Bj2XNwhI.js";
import { LeaderJournal } from "./contract.js";
export { p as pendingErasureOfAll, s as startOfText, u as uint64BigEndian } from "./copied-entries-CFKcrmGC.js";
export { E as EventIndex, b as EventSearch, F as FoundEvents, H as Hit } from "./database-CddpwsDn.js";
export { a as appendEntryFields, b as appendOptionNames, c as busyKeysMax, d as checkInstance, e as checkRunScheduled, f as epochNamesMax, g as formatDuration, l as labelBytesMax, r as reportedError, h as runAckTimeoutMsMin, s as scheduleEntryFields, w as withoutKeys } from "./dead-letter-AKFiYUzn.js";
export { e as eventKeysPrefix, f as formatKey, i as isPackKey, a as isPendingErasureKey, b as isReadLater, l as logIdKey, p as packPrefixes } from "./log-keys-wpqLbh3h.js";
export { D as DeliveryShell, E as ExportOrigin, F as Finding, K as KnownRetentions, P as PGliteDatabase, b as bad, c as checkPauseConsumer, e as erasing, g as good, h as hasLoss, i as isBytes, a as isDate, d as isError, f as isMap, j as isPGlite, k as isPromise, l as isSet, m as journalOfWarning, o as originOfExport, p as pglitePool, n as prefixedTag, r as retentionsOf, q as runsAbout, s as setSilenceTimer, t as shareRetentions, w as warnOfRedaction, u as warning } from "./remaining-runs-SfvUx9ej.js";
export { a as SettlingAction, c as checkHistory, d as deliveryEndedError, e as emitWarning, i as isPermanent, b as isSilenced, p as pointOfId, f as pointOfText, t as textOfPoint, w as warn, g as warnOnce, h as warningText } from "./warn-DtOGk2aJ.js";
import { LogEvent } from "./engine.js";
export { A as Attendance } from "./handover-BHIALRgY.js";
export { i as itemsOf } from "./event-query-KELxsH4S.js";
export { nextTurn } from "./basics.js";
import { Clock } from "./engine.js";
import { GoetheError } from "./basics.js";
import "./api-D2jy3ORH.js";
import "./store-scan-D7aTLuhi.js";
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
declare const newEventFields: readonly string[];
declare function plainCopy<Value extends object>(value: Value, known: readonly string[]): Value;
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
export { BackgroundJob, ByteCache, EpochNames, EventIterator, EventWalk, bytesOfText, checkAwaited, checkLabel, checkReadable, epochNamesKey, fingerprintOf, limitKeyOf, newEventFields, orderKeysOf, plainCopy, putText, readableJson, underlyingLog };
export type { EpochName };
