import { e as EventAttributes, f as CheckedQuery } from "./database-Dk03eryW.js";
import { ConsistencyOptions, Consistency, LogEvent, DeadLetterOrigin, ReadTopics, Position, AbortSignalLike, EventReader, ReadOptions, SeekOptions, Database, TopicSelector } from "./index.js";
export { n as abortedError, o as assert, p as checkQuery, q as onAbort, u as unreachable } from "./database-Dk03eryW.js";
import { a as CheckedTopics, H as HandlerTurn, j as CheckedPosition, k as ReaderBounds, c as StoreEntry } from "./reader-fRuKllax.js";
export { A as AppendPart, b as Block, B as BlockRange, l as CheckedConflict, m as CheckedSchedule, n as CheckedSelector, O as OpenSource, o as RangeSource, p as Reader, S as ScheduleChanges, W as WaitingName, q as blockHeaderBytes, r as checkConsumerOptions, t as checkCursorTopics, u as checkIdOrTime, v as checkNack, x as checkPosition, y as checkReadTopics, z as checkReplay, E as checkSelector, F as describeTopics, J as encodeBlock, K as isOverSeveral, L as isTopicList, M as nameOfPrefix, N as payloadBytesInBlock, P as replayConsumer, Q as topicsArgument, U as topicsOfCursor } from "./reader-fRuKllax.js";
export { B as BucketTurn, h as BucketTurnListener, C as ClusterBucket, J as JournalOperation, i as JournalPlace, L as LeaderJournal, j as bytesOfChanges, k as checkAppend, m as checkAppendAll, n as checkReport, o as checkScheduleChanges, q as checkScheduled, t as encodeEvents, v as eventBytesMaxDefault, x as eventIdOfText, y as eventTimeOfText, z as idOrTimeOfText, A as logIdOfEntry, D as optionsToSchedule, E as partsOf, F as positionOfText, G as projectionStates, H as putUint32LittleEndian, I as putUint64LittleEndian, K as replicatedFormatEntry, M as restoreMarkKey, N as trimPositionOfText, O as uint64LittleEndian } from "./copied-entries-BLxfNWNB.js";
import { ExportOptions, ByteSink, ImportOptions, LogFeature, ErasureOptions, RedactOptions, Retention, TopicsOptions } from "./index.js";
export { k as BucketWidth, l as Interval, W as WaitingEvent, m as bucketWidthOfText, n as checkLogOptions, o as featureFacts, p as featuresOf, q as formatOf, r as hasFeature, s as intervalMs, t as intervalOfText, u as logFeatures, v as logFormatMax } from "./options-cLHxAz5y.js";
import { u as ParsedText } from "./projection-api-BqQCrz2Q.js";
import { Receipt, Durability, CursorApi, EventReference, CursorPosition, CursorReadOptions, Delivery, EventHandler, RunOptions } from "./index.js";
import { Clock } from "./index.js";
export { d as dateOf, e as elapsedMsOf, n as nanoseconds } from "./clock-C8UYWNcJ.js";
import { OwnCursorOptions } from "./index.js";
export { C as ConsumerShell, c as checkCursor, a as checkCursors, b as checkReference, d as consumerClosedError } from "./cursor-list-BQBF8QHG.js";
export { k as keyspaceNames, w as writtenOncePrefixes } from "./keyspace-Yy9R5uO8.js";
export { c as isCommitKey, d as isFirstKey, g as logPrefixOf } from "./log-keys-wpqLbh3h.js";
export { LostEvents, Remains, Remnant, RepairNote, RepairReport, isLogEntry, rebuildLog } from "./repair.js";
declare class Serial {
    #private;
    run<Result>(task: () => Promise<Result>): Promise<Result>;
    settled(): Promise<void>;
}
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
declare function crc32Of(bytes: Uint8Array, from: number, to: number, seed?: number): number;
declare function noteCrc32(value: Uint8Array, checksum: number): void;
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
    readonly selector: CheckedTopics;
    readonly consumer: string;
    readonly match: CheckedQuery | undefined;
    readonly hold: boolean | undefined;
}
interface CursorWrites {
    begin(from: Position | undefined, signal?: AbortSignalLike): Promise<EventReference & {
        session: number;
    }>;
    commit(event: EventReference, session: number | undefined, point?: string): Promise<number>;
    seek(position: Exclude<Position, {
        cursor: string;
    }>): Promise<number>;
    delete(): Promise<void>;
}
interface CursorTransport extends CursorWrites {
    readonly keepsOrder: boolean;
    assertOpen?(): void;
    point?(): string | undefined;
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
    constructor(topics: ReadTopics, consumer: string, options: OwnCursorOptions | undefined, transportOf: (cursor: CheckedCursor) => CursorTransport);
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
declare const durationUnitsMs: {
    readonly ms: 1;
    readonly s: 1000;
    readonly m: 60000;
    readonly h: 3600000;
    readonly d: 86400000;
    readonly w: 604800000;
};
declare function durationOfText(text: string): ParsedText<number>;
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
declare function nearest(word: string, known: Iterable<string>): string | undefined;
interface HandledConsumer {
    readonly clock?: Clock;
    readonly ackTimeoutMs?: number;
    next(): Promise<IteratorResult<Delivery, undefined>>;
    end(): Promise<void>;
    turnOf?(event: LogEvent): HandlerTurn | undefined;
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
declare function textOfError(error: unknown): string | undefined;
declare const waitingPrefixes: readonly string[];
declare function dateOfText(text: string): Date | undefined;
declare function durationMsOfText(text: string): number | undefined;
declare function obligationForBlocks(_keys: readonly Uint8Array[]): StoreEntry;
export { AppendReceipt, BlockError, BoundedCache, CheckedPosition, CheckedQuery, CheckedTopics, CursorShell, EventAttributes, HandlerLoop, NumberMap, ParsedText, ReaderBounds, Serial, ageOfText, backoffMs, base64, calendarDatesOfDigits, checkBoolean, checkConsistencyOptions, checkErasureOptions, checkExport, checkImport, checkLimit, checkNumber, checkOptions, checkRead, checkRedact, checkRetention, checkSeek, checkSignal, checkTopics, crc32Of, dateOfText, describeValue, durationMsOfText, durationOfText, durationUnitsMs, encodeAttributes, exportEndBytesMax, hasRecords, isCopyWithin, isOwnTopic, mapped, nameBytes, nearest, noteCrc32, obligationForBlocks, originOf, outputOf, ownTopicPrefix, pathOfText, putNumber, putVarint, recordsHashOf, rejectionAtCaller, sizeOfText, storeFeature, storedFeatures, streamTags, takeNumber, textOfDuration, textOfError, textOfSize, timeOfText, varintBytes, varintEnd, varintOf, viewOf, waitingPrefixes, withJson };
export type { CheckedCursor, CheckedRead, CursorTransport, CursorWrites, Output };
