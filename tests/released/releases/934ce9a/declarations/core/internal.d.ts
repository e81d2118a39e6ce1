import { AppendPart } from "./contract.js";
export { D as Drain, R as RunningHandlers, e as checkDescribeConsumer, f as checkSettle, g as checksumOfBlock, h as crc32OfBlock, i as hasLimit, j as isBefore, s as shareHandlers, k as startOf, w as waitForHandlers } from "./collect-events-Bs0EddWX.js";
import { LeaderJournal } from "./contract.js";
export { p as pendingErasureOfAll, s as startOfText, u as uint64BigEndian } from "./copied-entries-BBoPxD65.js";
export { E as EventIndex, b as EventSearch, F as FoundEvents, H as Hit } from "./database-B9lxDN8C.js";
export { a as appendEntryFields, b as appendOptionNames, c as busyKeysMax, d as checkInstance, e as checkRunScheduled, f as epochNamesMax, g as formatDuration, l as labelBytesMax, r as reportedError, h as runAckTimeoutMsMin, s as scheduleEntryFields, w as withoutKeys } from "./dead-letter-BRc8dcho.js";
export { e as eventKeysPrefix, f as formatKey, i as isPackKey, a as isPendingErasureKey, b as isReadLater, l as logIdKey, p as packPrefixes } from "./log-keys-wpqLbh3h.js";
export { D as DeliveryShell, E as ExportOrigin, F as Finding, P as PGliteDatabase, b as bad, c as checkPauseConsumer, e as erasing, g as good, h as hasLoss, i as isPGlite, n as nextTurn, o as originOfExport, p as pglitePool, s as setSilenceTimer, w as warning } from "./pglite-pool-CxEm9TVY.js";
export { a as SettlingAction, c as checkHistory, d as deliveryEndedError, i as isPermanent, p as pointOfId, b as pointOfText, t as textOfPoint } from "./permanent-error-Cu3WT1K8.js";
import { GoetheError, LogEvent } from "./engine.js";
export { A as Attendance } from "./handover-CxdExKjd.js";
export { i as itemsOf } from "./event-query-CUAJK4E4.js";
import { Clock } from "./engine.js";
import "./store-scan-NH8aonva.js";
import "./keyspace-D0kUlnjz.js";
import "./history-api-Ba1ZxIZ1.js";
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
export { BackgroundJob, ByteCache, EpochNames, EventIterator, EventWalk, bytesOfText, checkAwaited, checkLabel, checkReadable, epochNamesKey, fingerprintOf, limitKeyOf, newEventFields, orderKeysOf, plainCopy, putText };
export type { EpochName };
