import { x as ScheduleEntry, U as UnscheduleEntry, P as Payload, N as NewEvent, S as ScheduleOptions, A as AppendOptions, c as ScheduledOptions, y as AppendConditions, z as IdempotencyOptions, a as AppendEntry, b as AppendAllOptions, u as ParsedText, o as ProjectionReport, p as ReportOptions } from "./projection-api-BqQCrz2Q.js";
import { S as ScheduleChanges, A as AppendPart, B as BlockRange, b as Block, a as CheckedTopics, c as StoreEntry } from "./reader-fRuKllax.js";
import { T as TopicSelector, L as LogEvent, P as Position, a as ReadOptions, R as ReadTopics, f as CheckedQuery, g as LogBucket, G as GoetheError, A as AbortSignalLike } from "./database-Dk03eryW.js";
declare const scheduleEntryFields: string[];
declare function optionsToSchedule(event: Payload | NewEvent, options: ScheduleOptions): AppendOptions;
declare function checkScheduleChanges(topic: string, schedule?: readonly ScheduleEntry[], unschedule?: readonly UnscheduleEntry[]): ScheduleChanges | undefined;
declare function bytesOfChanges({ removed, added }: ScheduleChanges): number;
declare function checkScheduled(topics: TopicSelector, options?: ScheduledOptions): ScheduledOptions & {
    limit: number;
};
declare function checkRunScheduled(topic: string, position: string): string;
declare const appendOptionNames: string[];
declare const appendEntryFields: string[];
declare function checkAppend(topic: string, events: Payload | NewEvent | readonly (Payload | NewEvent)[], options: (AppendConditions & IdempotencyOptions) | undefined): AppendPart;
declare function checkAppendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): AppendPart[];
declare function partsOf(range: BlockRange, attributes?: boolean): Block[];
declare function withoutKeys(block: Block): Block;
declare function encodeEvents(events: readonly LogEvent[], { isMerged, attributes }: {
    attributes?: boolean | undefined;
    isMerged?: boolean | undefined;
}): Uint8Array;
declare function uint64BigEndian(bytes: Uint8Array, at: number): bigint;
declare function putUint64LittleEndian(bytes: Uint8Array, at: number, value: bigint): void;
declare function uint64LittleEndian(bytes: Uint8Array, at: number): bigint;
declare function putUint32LittleEndian(bytes: Uint8Array, at: number, value: number): void;
declare const eventBytesMaxDefault: number;
declare const labelBytesMax = 255;
declare const runAckTimeoutMsMin = 15000;
declare const busyKeysMax = 10000;
declare const epochNamesMax = 1000;
declare function positionOfText(text: string, now: bigint): ParsedText<Position>;
declare function startOfText(text: string, now: bigint): ParsedText<ReadOptions["from"]>;
declare function trimPositionOfText(text: string, now: bigint): ParsedText<bigint | number>;
declare function idOrTimeOfText(text: string, now: bigint): ParsedText<bigint>;
declare function eventTimeOfText(text: string, now: bigint): ParsedText<bigint>;
declare function eventIdOfText(digits: string): ParsedText<bigint>;
declare const projectionStates: readonly [
    "ok",
    "retrying",
    "failed"
];
interface CheckedReport extends Omit<ProjectionReport, "match"> {
    readonly match: CheckedQuery | undefined;
}
declare function checkReport(topics: ReadTopics, name: string, report: ProjectionReport | null, options?: ReportOptions): {
    selector: CheckedTopics;
    checked: CheckedReport | null;
};
declare function checkInstance(instance: ProjectionReport["instance"]): ProjectionReport["instance"];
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
export { logIdOfEntry as A, optionsToSchedule as D, partsOf as E, positionOfText as F, projectionStates as G, putUint32LittleEndian as H, putUint64LittleEndian as I, replicatedFormatEntry as K, restoreMarkKey as M, trimPositionOfText as N, uint64LittleEndian as O, appendEntryFields as a, appendOptionNames as b, busyKeysMax as c, checkInstance as d, checkRunScheduled as e, epochNamesMax as f, startOfText as g, bytesOfChanges as j, checkAppend as k, labelBytesMax as l, checkAppendAll as m, checkReport as n, checkScheduleChanges as o, pendingErasureOfAll as p, checkScheduled as q, runAckTimeoutMsMin as r, scheduleEntryFields as s, encodeEvents as t, uint64BigEndian as u, eventBytesMaxDefault as v, withoutKeys as w, eventIdOfText as x, eventTimeOfText as y, idOrTimeOfText as z };
export type { BucketTurn as B, ClusterBucket as C, JournalOperation as J, LeaderJournal as L, BucketTurnListener as h, JournalPlace as i };
