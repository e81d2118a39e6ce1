import { a as EventAttributes } from "./read-api-FoqUBmT2.js";
import { LogEvent, AbortSignalLike } from "./engine.js";
export { o as onAbort } from "./read-api-FoqUBmT2.js";
import { H as HandlerTurn } from "./collect-events-DjO8VTh5.js";
export { A as AppendPart, f as Block, B as BlockRange, t as CheckedConflict, g as CheckedPosition, e as CheckedSchedule, r as CheckedSelector, d as CheckedTopics, S as ScheduleChanges, W as WaitingName, u as blockHeaderBytes, v as checkConsumerOptions, x as checkCursorTopics, y as checkIdOrTime, z as checkNack, E as checkPosition, G as checkReadTopics, J as checkReplay, K as checkSelector, L as describeTopics, M as encodeBlock, N as isOverSeveral, O as isTopicList, P as nameOfPrefix, Q as payloadBytesInBlock, T as replayConsumer, U as topicsArgument, V as topicsOfCursor } from "./collect-events-DjO8VTh5.js";
export { m as ageOfText, n as bytesOfChanges, o as checkAppend, p as checkAppendAll, q as checkReport, t as checkRetention, u as checkScheduleChanges, v as checkScheduled, x as checkSeek, y as durationOfText, z as durationUnitsMs, A as encodeEvents, B as eventBytesMaxDefault, D as optionsToSchedule, E as partsOf, F as projectionStates, G as textOfDuration, H as textOfError } from "./dead-letter-nNsGpe8B.js";
import { P as ParsedText } from "./api-JrFGMK6t.js";
import { Delivery, EventHandler, RunOptions } from "./engine.js";
export { a1 as BucketWidth, I as Interval, a2 as WaitingEvent, a3 as bucketWidthOfText, a4 as intervalMs, a5 as intervalOfText } from "./api-JrFGMK6t.js";
export { A as AppendReceipt, C as CheckedCursor, a as CheckedRead, b as CursorShell, c as CursorTransport, d as CursorWrites, O as Output, e as backoffMs, f as checkBoolean, g as checkConsistencyOptions, h as checkCursors, i as checkErasureOptions, j as checkExport, k as checkImport, l as checkLimit, m as checkNumber, n as checkOptions, o as checkRead, p as checkRedact, q as checkSignal, r as checkTopics, s as describeValue, t as isCopyWithin, u as nameBytes, v as originOf, w as outputOf, x as rejectionAtCaller, y as withJson } from "./topics-options-DCA2klCk.js";
export { B as BucketTurn, a as BucketTurnListener, C as ClusterBucket, J as JournalOperation, b as JournalPlace, L as LeaderJournal, e as eventIdOfText, c as eventTimeOfText, i as idOrTimeOfText, l as logIdOfEntry, d as positionOfText, f as putUint32LittleEndian, g as putUint64LittleEndian, r as replicatedFormatEntry, h as restoreMarkKey, t as trimPositionOfText, j as uint64LittleEndian } from "./copied-entries-CwIa1FyE.js";
import { Clock } from "./engine.js";
export { d as dateOf, e as elapsedMsOf, n as nanoseconds } from "./clock-C8UYWNcJ.js";
export { C as CheckedQuery, c as checkQuery } from "./event-query-C1OaZV05.js";
export { C as ConsumerShell, a as OpenSource, b as RangeSource, c as Reader, R as ReaderBounds, d as checkCursor, e as checkReference, f as consumerClosedError } from "./reader-BZVGZYwj.js";
import { GoetheError } from "./basics.js";
export { b as abortedError, c as assert, u as unreachable } from "./errors-BTp0OGVl.js";
import { LogFeature } from "./engine.js";
export { f as featureFacts, a as featuresOf, b as formatOf, h as hasFeature, l as logFeatures, r as logFormatMax } from "./features--eTYX_To.js";
import { Database } from "./index.js";
export { c as checkLogOptions } from "./options-CwWU5nN3.js";
export { k as keyspaceNames, w as writtenOncePrefixes } from "./keyspace-D0kUlnjz.js";
export { c as isCommitKey, d as isFirstKey, g as logPrefixOf } from "./log-keys-wpqLbh3h.js";
export { LostEvents, Remains, Remnant, RepairNote, RepairReport, isLogEntry, rebuildLog } from "./repair.js";
import { S as StoreEntry } from "./store-scan-Wf16xjl-.js";
declare class Serial {
    #private;
    run<Result>(task: () => Promise<Result>): Promise<Result>;
    settled(): Promise<void>;
}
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
declare const ownTopicPrefix = ".stream/";
declare const streamTags: {
    readonly producerPrefix: "stream-producer:";
    readonly seq: "stream-seq";
};
type Members = Readonly<Record<string, unknown>>;
declare function isOwnTopic(topic: string): boolean;
declare function hasRecords(metadata: Members, tags: readonly string[]): boolean;
declare function calendarDatesOfDigits(digits: string): string[];
declare function timeOfText(text: string): ParsedText<bigint>;
declare const exportEndBytesMax = 64;
declare function recordsHashOf(lastBytes: Uint8Array): number | undefined;
declare function pathOfText(text: string, home: string): ParsedText<string>;
declare function nearest(word: string, known: Iterable<string>): string | undefined;
interface HandledConsumer {
    readonly clock?: Clock;
    readonly ackTimeoutMs?: number;
    readonly placesMax?: number | undefined;
    next(): Promise<IteratorResult<Delivery, undefined>>;
    end(): Promise<void>;
    turnOf?(event: LogEvent): HandlerTurn | undefined;
    onPermanent?(): void;
    onDelivery?(delivery: Delivery): void;
    onFailure?(delivery: Delivery): void;
}
declare class HandlerLoop {
    #private;
    readonly concurrency: number;
    constructor(consumer: HandledConsumer, handler: EventHandler, options?: RunOptions);
    run(): Promise<void>;
    get failure(): {
        readonly error: unknown;
    } | undefined;
    get lateEnds(): number;
    handlersEnded(signal: AbortSignalLike | undefined): Promise<void>;
    stop(): boolean;
    drained(): Promise<void>;
    giveUp(reason: GoetheError): void;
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
declare function storedFeatures(database: Database): Promise<LogFeature[] | undefined>;
declare function storeFeature(database: Database, feature: LogFeature): Promise<void>;
declare function sizeOfText(text: string): ParsedText<number>;
declare function textOfSize(bytes: number): string;
declare const waitingPrefixes: readonly string[];
declare function dateOfText(text: string): Date | undefined;
declare function durationMsOfText(text: string): number | undefined;
declare function obligationForBlocks(_keys: readonly Uint8Array[]): StoreEntry;
export { BlockError, BoundedCache, EventAttributes, HandlerLoop, NumberMap, ParsedText, Serial, base64, calendarDatesOfDigits, crc32Of, dateOfText, durationMsOfText, encodeAttributes, exportEndBytesMax, hasRecords, isOwnTopic, mapped, nearest, noteCrc32, obligationForBlocks, ownTopicPrefix, pathOfText, putNumber, putVarint, recordsHashOf, sizeOfText, storeFeature, storedFeatures, streamTags, takeNumber, textOfSize, timeOfText, varintBytes, varintEnd, varintOf, viewOf, waitingPrefixes };
