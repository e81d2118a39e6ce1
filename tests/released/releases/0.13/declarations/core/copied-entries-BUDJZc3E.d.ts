import { P as ParsedText } from "./api-BDzZlhjq.js";
import { d as ReadStart } from "./collect-events-C3s3jfFS.js";
import { P as Position, A as AbortSignalLike } from "./read-api-CKI4iON8.js";
import { L as LogBucket } from "./database-CPvm8V9p.js";
import { G as GoetheError } from "./errors-DpqNbtks.js";
import { S as StoreEntry } from "./store-scan-gUSI-k5D.js";
declare function base64(bytes: Uint8Array): string;
declare function bytesOfBase64(text: string): Uint8Array;
declare function uint64BigEndian(bytes: Uint8Array, at: number): bigint;
declare function putUint64LittleEndian(bytes: Uint8Array, at: number, value: bigint): void;
declare function uint64LittleEndian(bytes: Uint8Array, at: number): bigint;
declare function putUint32LittleEndian(bytes: Uint8Array, at: number, value: number): void;
declare function timeOfText(text: string): ParsedText<bigint>;
declare function timeOfParts(parts: DateParts): ParsedText<bigint>;
interface DateParts {
    year: number;
    month: number;
    day: number;
    hour: number;
    minute: number;
    second: number;
    nanoseconds: bigint;
    offsetMinutes: number | undefined;
    weekday: string | undefined;
}
declare function datePartsOf(text: string): DateParts | undefined;
declare function offsetMinutesOf(name: string): number;
declare function positionOfText(text: string, now: bigint): ParsedText<Position>;
declare function startOfText(text: string, now: bigint): ParsedText<ReadStart>;
declare function trimPositionOfText(text: string, now: bigint): ParsedText<bigint | number>;
declare function idOrTimeOfText(text: string, now: bigint): ParsedText<bigint>;
declare function eventTimeOfText(text: string, now: bigint): ParsedText<bigint>;
declare function eventIdOfText(digits: string): ParsedText<bigint>;
declare const restoreMarkKey = "!bucket!restore";
interface JournalPlace {
    readonly lsn: number;
    readonly epoch: number;
}
type JournalOperation = {
    readonly type: "put";
    readonly key: Uint8Array;
    readonly value: Uint8Array;
    readonly replaces?: boolean | undefined;
} | {
    readonly type: "del";
    readonly key: Uint8Array;
};
interface LeaderJournal {
    readonly clusterId: string;
    readonly epoch: number;
    readonly recoveryEpoch: number;
    leads(): Promise<boolean>;
    applied(): JournalPlace;
    base(): JournalPlace;
    epochAt(lsn: number): number;
    read(afterLsn: number, throughLsn: number, bytesMax: number, take: (operations: readonly JournalOperation[]) => void): Promise<JournalPlace | undefined>;
    snapshot(): Promise<{
        readonly place: JournalPlace;
        entries(): AsyncIterable<readonly (readonly [
            key: Uint8Array,
            value: Uint8Array
        ])[]>;
        close(): Promise<void>;
    }>;
    get(key: Uint8Array): Promise<Uint8Array | undefined>;
    isEmpty(): Promise<boolean>;
    write(operations: readonly JournalOperation[]): Promise<void>;
    shipped(lsn: number): void;
    keepAfter(lsn: number | undefined): void;
    bytesAfter(lsn: number): number;
    bytes(): Promise<number>;
}
interface BucketTurnListener {
    onReady(): void;
    onRestore(progress: {
        readonly bytes: number;
        readonly totalBytes: number;
    }): void;
    onError(error: GoetheError): void;
}
interface BucketTurn extends LogBucket {
    shipOwn(): Promise<void>;
    end(): Promise<void>;
}
interface ClusterBucket {
    lead(journal: LeaderJournal, listener: BucketTurnListener): BucketTurn;
    hasLog(signal: AbortSignalLike): Promise<boolean>;
}
declare function logIdOfEntry(value: Uint8Array): string;
declare function replicatedFormatEntry(value: Uint8Array): Uint8Array;
declare function pendingErasureOfAll(): StoreEntry;
export { base64 as c, eventTimeOfText as d, eventIdOfText as e, putUint32LittleEndian as f, putUint64LittleEndian as g, restoreMarkKey as h, idOrTimeOfText as i, trimPositionOfText as j, bytesOfBase64 as k, logIdOfEntry as l, datePartsOf as m, pendingErasureOfAll as n, offsetMinutesOf as o, positionOfText as p, timeOfParts as q, replicatedFormatEntry as r, startOfText as s, timeOfText as t, uint64LittleEndian as u, uint64BigEndian as v };
export type { BucketTurn as B, ClusterBucket as C, DateParts as D, JournalOperation as J, LeaderJournal as L, BucketTurnListener as a, JournalPlace as b };
