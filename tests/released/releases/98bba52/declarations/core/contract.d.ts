import { f as EventAttributes, p as ParsedText } from "./options-CmCLvCWo.js";
import { ScheduleEntry, UnscheduleEntry, Payload, NewEvent, ScheduleOptions, AppendOptions, TopicSelector, ScheduledOptions, Receipt, Durability, AppendConditions, AppendEntry, LogEvent, ConsistencyOptions, Consistency, DeadLetterOrigin, CursorApi, Position, AbortSignalLike, EventReference, EventReader, CursorPosition, CursorReadOptions, ExportOptions, ByteSink, ImportOptions, Delivery, EventHandler, RunOptions, ReadTopics, ReadOptions, SeekOptions, Database, LogFeature, ErasureOptions, RedactOptions, Retention, TopicsOptions, ProjectionReport, ReportOptions, LogBucket, GoetheError } from "./index.js";
export { O as BucketWidth, Q as Interval, W as WaitingEvent, V as abortedError, X as assert, Y as bucketWidthOfText, Z as checkLogOptions, _ as featureFacts, $ as featuresOf, a0 as formatOf, a1 as hasFeature, a2 as intervalMs, a3 as intervalOfText, a4 as logFeatures, a5 as logFormatMax, a6 as onAbort, a7 as unreachable } from "./options-CmCLvCWo.js";
import { S as ScheduleChanges, A as AppendPart, B as BlockRange, a as Block, C as CheckedTopics, b as CheckedSelector, c as CheckedQuery, d as CheckedPosition, R as ReaderBounds, K as KeyRange, e as StoreEntry } from "./reader-OQbSXU9I.js";
import { OwnCursorOptions } from "./index.js";
export { f as CheckedConflict, g as CheckedSchedule, h as ConsumerShell, i as OpenSource, j as RangeSource, k as Reader, W as WaitingName, l as blockHeaderBytes, m as checkConsumerOptions, n as checkCursor, o as checkCursorTopics, p as checkCursors, q as checkIdOrTime, r as checkNack, s as checkPosition, t as checkQuery, u as checkReadTopics, v as checkReference, w as checkReplay, x as checkSelector, y as consumerClosedError, z as describeTopics, D as encodeBlock, E as isOverSeveral, F as isTopicList, G as keyspaceNames, H as nameOfPrefix, I as payloadBytesInBlock, J as replayConsumer, L as topicsArgument, M as topicsOfCursor, N as writtenOncePrefixes } from "./reader-OQbSXU9I.js";
import { Clock } from "./index.js";
export { d as dateOf, e as elapsedMsOf, n as nanoseconds } from "./clock-C8UYWNcJ.js";
declare class Serial {
    #private;
    run<Result>(task: () => Promise<Result>): Promise<Result>;
    settled(): Promise<void>;
}
declare function optionsToSchedule(event: Payload | NewEvent, options: ScheduleOptions): AppendOptions;
declare function checkScheduleChanges(topic: string, schedule?: readonly ScheduleEntry[], unschedule?: readonly UnscheduleEntry[]): ScheduleChanges | undefined;
declare function bytesOfChanges({ removed, added }: ScheduleChanges): number;
declare function checkScheduled(topics: TopicSelector, options?: ScheduledOptions): ScheduledOptions & {
    limit: number;
};
declare class AppendReceipt implements Receipt {
    readonly topic: string;
    readonly firstId: bigint;
    readonly lastId: bigint;
    readonly firstSequence: number;
    readonly lastSequence: number;
    readonly count: number;
    readonly durability: Durability;
    readonly repeated: boolean;
    constructor(topic: string, firstId: bigint, firstSequence: number, count: number, durability: Durability, repeated: boolean);
    toJSON(): object;
}
declare function checkAppend(topic: string, events: Payload | NewEvent | readonly (Payload | NewEvent)[], conditions: AppendConditions | undefined): AppendPart;
declare function checkAppendAll(entries: readonly AppendEntry[]): AppendPart[];
declare function checkOptions(options: unknown, known: readonly string[]): void;
declare function checkNumber(name: string, value: number | undefined, bounds: {
    default: number;
    min: number;
    max?: number;
}): number;
declare function checkBoolean(name: string, value: unknown): boolean;
declare function checkSignal(signal: unknown): void;
declare function backoffMs(failures: number, random: () => number, maxMs: number, firstMs?: number): number;
declare class BoundedCache<Value> {
    #private;
    constructor(sizeMax: number);
    get(key: string, nowMs: number): Value | undefined;
    set(key: string, value: Value, expiresAtMs: number): void;
}
declare function mapped<Item, Result>(items: readonly Item[], convert: (item: Item, index: number) => Result): Result[];
declare function base64(bytes: Uint8Array): string;
interface EncodedAttributes {
    readonly bytes: Uint8Array;
    readonly hashes: Uint32Array;
}
declare function encodeAttributes(events: readonly (EventAttributes | undefined)[]): EncodedAttributes;
declare class BlockError extends Error {
}
declare function partsOf(range: BlockRange, attributes?: boolean): Block[];
declare function encodeEvents(events: readonly LogEvent[], { isMerged, attributes }: {
    attributes?: boolean | undefined;
    isMerged?: boolean | undefined;
}): Uint8Array;
declare function crc32Of(bytes: Uint8Array, from: number, to: number, seed?: number): number;
declare function noteCrc32(value: Uint8Array, checksum: number): void;
declare function putUint64LittleEndian(bytes: Uint8Array, at: number, value: bigint): void;
declare function uint64LittleEndian(bytes: Uint8Array, at: number): bigint;
declare function putUint32LittleEndian(bytes: Uint8Array, at: number, value: number): void;
declare function putNumber(view: DataView, at: number, value: number): void;
declare function takeNumber(view: DataView, at: number): number;
declare function viewOf(bytes: Uint8Array): DataView;
declare function varintBytes(value: number): number;
declare function putVarint(bytes: Uint8Array, at: number, value: number): number;
declare function varintEnd(bytes: Uint8Array, from: number, limit: number): number;
declare function varintOf(bytes: Uint8Array, from: number, end: number): number;
declare function rejectionAtCaller(error: unknown): Promise<never>;
declare function checkConsistencyOptions(options: ConsistencyOptions | undefined): Consistency;
declare function originOf({ attributes, }: Pick<LogEvent, "attributes">): DeadLetterOrigin | undefined;
declare function isCopyWithin(selector: CheckedTopics, event: Pick<LogEvent, "attributes"> & {
    readonly topic?: string;
}): boolean;
declare const ownTopicPrefix = ".stream/";
declare const streamTags: {
    readonly producerPrefix: "stream-producer:";
    readonly seq: "stream-seq";
};
type Members = Readonly<Record<string, unknown>>;
declare function isOwnTopic(topic: string): boolean;
declare function hasRecords(metadata: Members, tags: readonly string[]): boolean;
interface CheckedCursor {
    readonly topic: string;
    readonly selector: CheckedSelector;
    readonly consumer: string;
    readonly match: CheckedQuery | undefined;
    readonly hold: boolean | undefined;
}
interface CursorWrites {
    begin(from: Position | undefined, signal?: AbortSignalLike): Promise<EventReference & {
        session: number;
    }>;
    commit(event: EventReference, session: number | undefined): Promise<number>;
    seek(position: Exclude<Position, {
        cursor: string;
    }>): Promise<number>;
    delete(): Promise<void>;
}
interface CursorTransport extends CursorWrites {
    readonly keepsOrder: boolean;
    assertOpen?(): void;
    read(begin: () => Promise<EventReference>, options: {
        limit: number;
        follow: boolean;
        signal: AbortSignalLike | undefined;
    }): EventReader;
    lag(consistency: Consistency): Promise<number>;
    position(consistency: Consistency): Promise<CursorPosition | undefined>;
}
declare class CursorShell implements CursorApi {
    #private;
    readonly topic: string;
    readonly consumer: string;
    constructor(topics: TopicSelector, consumer: string, options: OwnCursorOptions | undefined, transportOf: (cursor: CheckedCursor) => CursorTransport);
    get session(): number | undefined;
    begin(from?: Position, signal?: AbortSignalLike): Promise<EventReference>;
    read(options?: CursorReadOptions): EventReader;
    commit(event: EventReference, options?: unknown): Promise<void>;
    seek(position: Exclude<Position, {
        cursor: string;
    }>): Promise<void>;
    lag(options?: ConsistencyOptions): Promise<number>;
    position(options?: ConsistencyOptions): Promise<CursorPosition | undefined>;
    delete(): Promise<void>;
}
declare function calendarDatesOfDigits(digits: string): string[];
declare function timeOfText(text: string): ParsedText<bigint>;
declare function dateOfText(text: string): Date | undefined;
declare const durationUnitsMs: {
    readonly ms: 1;
    readonly s: 1000;
    readonly m: 60000;
    readonly h: 3600000;
    readonly d: 86400000;
    readonly w: 604800000;
};
declare function durationOfText(text: string): ParsedText<number>;
declare function durationMsOfText(text: string): number | undefined;
declare function ageOfText(text: string): ParsedText<number>;
declare function textOfDuration(ms: number): string;
declare const exportEndBytesMax = 64;
declare function recordsHashOf(lastBytes: Uint8Array): number | undefined;
declare function checkExport(options: ExportOptions): bigint;
interface Output {
    write(chunk: Uint8Array): Promise<unknown>;
    close(): Promise<unknown>;
    abort(reason: unknown): Promise<unknown>;
}
declare function outputOf(sink: ByteSink): Output;
declare function pathOfText(text: string, home: string): ParsedText<string>;
declare function checkImport(source: AsyncIterable<Uint8Array>, options: ImportOptions): void;
type NameKind = "topic" | "consumer" | "producer id";
declare function nameBytes(kind: NameKind, name: unknown): Uint8Array;
declare function describeValue(value: unknown): string;
declare const eventBytesMaxDefault: number;
declare function nearest(word: string, known: Iterable<string>): string | undefined;
interface HandledConsumer {
    readonly clock?: Clock;
    readonly ackTimeoutMs?: number;
    next(): Promise<IteratorResult<Delivery, undefined>>;
    end(): Promise<void>;
}
declare class HandlerLoop {
    #private;
    constructor(consumer: HandledConsumer, handler: EventHandler, options?: RunOptions);
    run(): Promise<void>;
    get failure(): {
        readonly error: unknown;
    } | undefined;
    get lateEnds(): number;
    handlersEnded(signal: AbortSignalLike | undefined): Promise<void>;
    stop(): boolean;
}
declare class NumberMap<Value extends object> {
    #private;
    get size(): number;
    get(number: number): Value | undefined;
    set(number: number, value: Value): void;
    delete(number: number): boolean;
    clear(): void;
    entries(): Generator<[
        number: number,
        value: Value
    ], void, undefined>;
    values(): Generator<Value, void, undefined>;
}
declare function positionOfText(text: string, now: bigint): ParsedText<Position>;
declare function trimPositionOfText(text: string, now: bigint): ParsedText<bigint | number>;
declare function idOrTimeOfText(text: string, now: bigint): ParsedText<bigint>;
declare function eventTimeOfText(text: string, now: bigint): ParsedText<bigint>;
declare function eventIdOfText(digits: string): ParsedText<bigint>;
interface CheckedRead {
    selector: CheckedTopics;
    from: CheckedPosition;
    reverse: boolean;
    follow: boolean;
    consistency: Consistency;
    bounds: ReaderBounds;
}
declare function checkRead(topics: ReadTopics, options: ReadOptions): CheckedRead;
declare function checkLimit(limit: number | undefined): number;
declare function checkSeek(topic: string, position: Position, options: SeekOptions): {
    from: CheckedPosition;
    nearest: "next" | "previous" | "closest";
    consistency: Consistency;
};
declare function withJson<Result extends object>(result: Result): Result;
declare function storedFeatures(database: Database): Promise<LogFeature[] | undefined>;
declare function storeFeature(database: Database, feature: LogFeature): Promise<void>;
interface CheckedRedaction {
    query: CheckedQuery;
    reason: string;
    keepTags: string[];
    dryRun: boolean;
}
declare function checkRedact(topics: TopicSelector, options: RedactOptions): CheckedRedaction;
declare function checkErasureOptions(options: ErasureOptions | undefined): void;
declare function checkRetention(retention: Retention | null): Retention | null;
declare function sizeOfText(text: string): ParsedText<number>;
declare function textOfSize(bytes: number): string;
declare function checkTopics(options: TopicsOptions): {
    prefix: string;
    after: string | undefined;
    limit: number;
    trimmedAfter?: bigint | undefined;
    deletedAfter?: bigint | undefined;
};
declare function logPrefixOf(key: string): string | undefined;
declare function isFirstKey(key: string): boolean;
declare function isCommitKey(key: string): boolean;
interface Remnant {
    readonly key: Uint8Array;
    readonly state: "stored" | "outdated" | "deleted" | "absent";
    readonly isDoubtful: boolean;
    readonly isForgotten: boolean;
    readonly vanished?: Remnant;
    read(): Promise<Uint8Array | undefined>;
}
interface Remains {
    get(key: Uint8Array): Promise<Remnant>;
    scan(range: KeyRange & {
        reverse?: boolean;
        limit?: number;
    }): AsyncIterable<Remnant>;
    move(from: Uint8Array, to: Uint8Array): Promise<void>;
    restore(entries: readonly (readonly [
        key: Uint8Array,
        value: Uint8Array
    ])[]): Promise<void>;
}
declare function isLogEntry(remnant: Remnant): Promise<boolean>;
interface RepairReport {
    events: number;
    lost: LostEvents[];
    unknown: RepairNote[];
    damage: RepairNote[];
    changes: RepairNote[];
}
interface LostEvents {
    topic: string;
    firstSequence: number;
    lastSequence: number;
}
interface RepairNote {
    message: string;
    file?: string;
    topic?: string;
}
interface RebuildOptions {
    readonly target: Database;
    readonly scratch: Database;
    readonly report: RepairReport;
    readonly at: Date;
    onWrite(entries: number): void;
}
declare function rebuildLog(remains: Remains, options: RebuildOptions): Promise<void>;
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
declare function textOfError(error: unknown): string | undefined;
declare const waitingPrefixes: readonly string[];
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
    end(): Promise<void>;
}
interface ClusterBucket {
    lead(journal: LeaderJournal, listener: BucketTurnListener): BucketTurn;
    hasLog(signal: AbortSignalLike): Promise<boolean>;
}
declare function logIdOfEntry(value: Uint8Array): string;
declare function replicatedFormatEntry(value: Uint8Array): Uint8Array;
declare function obligationForBlocks(keys: readonly Uint8Array[]): StoreEntry;
export { AppendPart, AppendReceipt, Block, BlockError, BlockRange, BoundedCache, CheckedPosition, CheckedQuery, CheckedSelector, CheckedTopics, CursorShell, EventAttributes, HandlerLoop, NumberMap, ParsedText, ReaderBounds, ScheduleChanges, Serial, ageOfText, backoffMs, base64, bytesOfChanges, calendarDatesOfDigits, checkAppend, checkAppendAll, checkBoolean, checkConsistencyOptions, checkErasureOptions, checkExport, checkImport, checkLimit, checkNumber, checkOptions, checkRead, checkRedact, checkReport, checkRetention, checkScheduleChanges, checkScheduled, checkSeek, checkSignal, checkTopics, crc32Of, dateOfText, describeValue, durationMsOfText, durationOfText, durationUnitsMs, encodeAttributes, encodeEvents, eventBytesMaxDefault, eventIdOfText, eventTimeOfText, exportEndBytesMax, hasRecords, idOrTimeOfText, isCommitKey, isCopyWithin, isFirstKey, isLogEntry, isOwnTopic, logIdOfEntry, logPrefixOf, mapped, nameBytes, nearest, noteCrc32, obligationForBlocks, optionsToSchedule, originOf, outputOf, ownTopicPrefix, partsOf, pathOfText, positionOfText, projectionStates, putNumber, putUint32LittleEndian, putUint64LittleEndian, putVarint, rebuildLog, recordsHashOf, rejectionAtCaller, replicatedFormatEntry, restoreMarkKey, sizeOfText, storeFeature, storedFeatures, streamTags, takeNumber, textOfDuration, textOfError, textOfSize, timeOfText, trimPositionOfText, uint64LittleEndian, varintBytes, varintEnd, varintOf, viewOf, waitingPrefixes, withJson };
export type { BucketTurn, BucketTurnListener, CheckedCursor, CheckedRead, ClusterBucket, CursorTransport, CursorWrites, JournalOperation, JournalPlace, LeaderJournal, LostEvents, Output, Remains, Remnant, RepairNote, RepairReport };
