import { AppendPart } from "./contract.js";
export { D as Drain, R as RunningHandlers, d as checkDescribeConsumer, e as checkSettle, f as checksumOfBlock, g as crc32OfBlock, i as isBefore, s as shareHandlers, h as startOf, w as waitForHandlers } from "./reader-fRuKllax.js";
import { LeaderJournal } from "./contract.js";
export { a as appendEntryFields, b as appendOptionNames, c as busyKeysMax, d as checkInstance, e as checkRunScheduled, f as epochNamesMax, l as labelBytesMax, p as pendingErasureOfAll, r as runAckTimeoutMsMin, s as scheduleEntryFields, g as startOfText, u as uint64BigEndian, w as withoutKeys } from "./copied-entries-BLxfNWNB.js";
import { TopicSelector, LogEvent } from "./index.js";
export { h as EventIndex, i as EventSearch, F as FoundEvents, H as Hit, j as itemsOf } from "./database-Dk03eryW.js";
export { e as eventKeysPrefix, f as formatKey, i as isPackKey, a as isPendingErasureKey, b as isReadLater, l as logIdKey, p as packPrefixes } from "./log-keys-wpqLbh3h.js";
export { A as Attendance, c as checkHistory, i as isPermanent, p as pointOfId, a as pointOfText, t as textOfPoint } from "./permanent-error-irLmMRtQ.js";
import { Clock } from "./index.js";
import "./projection-api-BqQCrz2Q.js";
import "./keyspace-Yy9R5uO8.js";
import "./history-api-Cm6NmQSP.js";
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
declare function erasing<Result>(log: object, topics: TopicSelector, call: Promise<Result>): Promise<Result>;
declare const newEventFields: readonly string[];
declare function plainCopy<Value extends object>(value: Value, known: readonly string[]): Value;
declare function hasLoss(point: string): boolean;
interface ExportOrigin {
    logId: string;
    lastId: bigint;
    point: string;
    isOfEarlierVersion: boolean;
}
declare function originOfExport(source: AsyncIterable<Uint8Array>): Promise<ExportOrigin>;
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
declare function setSilenceTimer(clock: Clock, onSilence: () => void, timeoutMs: number, kind?: "background"): () => void;
export { ByteCache, EpochNames, EventWalk, bytesOfText, checkAwaited, epochNamesKey, erasing, fingerprintOf, hasLoss, newEventFields, orderKeysOf, originOfExport, plainCopy, putText, setSilenceTimer };
export type { EpochName, ExportOrigin };
