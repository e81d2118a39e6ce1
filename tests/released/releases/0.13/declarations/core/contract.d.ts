import { a as EventAttributes } from "./read-api-CKI4iON8.js";
import { LogEvent, AbortSignalLike } from "./engine.js";
export { o as onAbort } from "./read-api-CKI4iON8.js";
import { H as HandlerTurn } from "./collect-events-C3s3jfFS.js";
export { A as AppendPart, f as Block, B as BlockRange, i as CheckedConflict, g as CheckedPosition, e as CheckedSchedule, j as CheckedSelector, c as CheckedTopics, S as ScheduleChanges, W as WaitingName, k as blockHeaderBytes, l as checkConsumerOptions, m as checkCursorTopics, n as checkIdOrTime, o as checkNack, p as checkPosition, q as checkReadTopics, r as checkReplay, s as checkSelector, t as describeTopics, u as encodeBlock, v as isOverSeveral, w as isTopicList, x as nameOfPrefix, y as payloadBytesInBlock, z as replayConsumer, E as topicsArgument, F as topicsOfCursor } from "./collect-events-C3s3jfFS.js";
export { a as ageOfText, b as bytesOfChanges, c as checkAppend, d as checkAppendAll, e as checkReport, f as checkRetention, g as checkScheduleChanges, h as checkScheduled, i as checkSeek, j as durationOfText, k as durationUnitsMs, l as encodeEvents, m as eventBytesMaxDefault, o as optionsToSchedule, p as partsOf, n as projectionStates, t as textOfDuration, q as textOfError } from "./dead-letter-omS7wbTs.js";
import { P as ParsedText } from "./api-BDzZlhjq.js";
import { Delivery, EventHandler, RunOptions } from "./engine.js";
export { a1 as BucketWidth, I as Interval, a2 as WaitingEvent, a3 as bucketWidthOfText, a4 as intervalMs, a5 as intervalOfText } from "./api-BDzZlhjq.js";
export { A as AppendReceipt, C as CheckedCursor, a as CheckedRead, b as CursorShell, c as CursorTransport, d as CursorWrites, O as Output, e as backoffMs, f as checkBoolean, g as checkConsistencyOptions, h as checkCursors, i as checkErasureOptions, j as checkExport, k as checkImport, l as checkLimit, m as checkNumber, n as checkOptions, o as checkRead, p as checkRedact, q as checkSignal, r as checkTopics, s as describeValue, t as isCopyWithin, u as nameBytes, v as originOf, w as outputOf, x as rejectionAtCaller, y as withJson } from "./topics-options-DDDFI1FU.js";
export { B as BucketTurn, a as BucketTurnListener, C as ClusterBucket, J as JournalOperation, b as JournalPlace, L as LeaderJournal, c as base64, e as eventIdOfText, d as eventTimeOfText, i as idOrTimeOfText, l as logIdOfEntry, p as positionOfText, f as putUint32LittleEndian, g as putUint64LittleEndian, r as replicatedFormatEntry, h as restoreMarkKey, t as timeOfText, j as trimPositionOfText, u as uint64LittleEndian } from "./copied-entries-BUDJZc3E.js";
import { Clock } from "./engine.js";
export { d as dateOf, e as elapsedMsOf, n as nanoseconds } from "./clock-CQl-z6gy.js";
export { C as CheckedQuery, c as checkQuery } from "./event-query-CbioObqY.js";
export { a as ConsumerShell, b as OpenSource, c as RangeSource, d as Reader, R as ReaderBounds, e as checkCursor, f as checkReference, g as consumerClosedError } from "./reader-DJqzhCXS.js";
import { GoetheError } from "./basics.js";
export { b as abortedError, c as assert, u as unreachable } from "./errors-DpqNbtks.js";
import { LogFeature } from "./engine.js";
export { f as featureFacts, a as featuresOf, b as formatOf, h as hasFeature, l as logFeatures, r as logFormatMax } from "./features--eTYX_To.js";
import { Database } from "./index.js";
export { c as checkLogOptions, l as logOptionNames } from "./options-_3SengwO.js";
export { k as keyspaceNames, w as writtenOncePrefixes } from "./keyspace-CMZSF06z.js";
export { i as isCommitKey, a as isFirstKey, l as logPrefixOf } from "./log-keys-DzDYr0gD.js";
export { LostEvents, Remains, Remnant, RepairNote, RepairReport, isLogEntry, rebuildLog } from "./repair.js";
import { S as StoreEntry } from "./store-scan-gUSI-k5D.js";
declare class BoundedCache<Value> {
    #private;
    constructor(sizeMax: number);
    get(key: string, nowMs: number): Value | undefined;
    set(key: string, value: Value, expiresAtMs: number): void;
}
declare function mapped<Item, Result>(items: readonly Item[], convert: (item: Item, index: number) => Result): Result[];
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
    onStop?(): void;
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
declare class Serial {
    #private;
    run<Result>(task: () => Promise<Result>): Promise<Result>;
    settled(): Promise<void>;
}
declare function sizeOfText(text: string): ParsedText<number>;
declare function textOfSize(bytes: number): string;
declare const waitingPrefixes: readonly string[];
declare function dateOfText(text: string): Date | undefined;
declare function durationMsOfText(text: string): number | undefined;
declare function obligationForBlocks(_keys: readonly Uint8Array[]): StoreEntry;
export { BlockError, BoundedCache, EventAttributes, HandlerLoop, NumberMap, ParsedText, Serial, calendarDatesOfDigits, crc32Of, dateOfText, durationMsOfText, encodeAttributes, exportEndBytesMax, hasRecords, isOwnTopic, mapped, nearest, noteCrc32, obligationForBlocks, ownTopicPrefix, pathOfText, putNumber, putVarint, recordsHashOf, sizeOfText, storeFeature, storedFeatures, streamTags, takeNumber, textOfSize, varintBytes, varintEnd, varintOf, viewOf, waitingPrefixes };
