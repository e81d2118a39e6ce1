import { E as EventAttributes, g as ParsedText } from "./store-format-9B2nuilQ.js";
import { Receipt, Durability, Payload, NewEvent, AppendConditions, AppendEntry, ConsistencyOptions, Consistency, TopicSelector, ConsumerOptions, NackOptions, LogEvent, DeadLetterOrigin, ExportOptions, ByteSink, ImportOptions, Delivery, EventHandler, RunOptions, Position, ReadOptions, SeekOptions, RedactOptions, Retention, TopicsOptions } from "./index.js";
export { q as BucketWidth, r as Interval, s as abortedError, t as assert, u as bucketWidthOfText, v as intervalMs, w as intervalOfText, x as onAbort, y as unreachable } from "./store-format-9B2nuilQ.js";
import { A as AppendPart, B as BlockRange, a as Block, C as ConsumerSettings, b as CursorTopics, c as CheckedPosition, d as CheckedSelector, R as ReaderBounds, e as CheckedQuery } from "./reader-BIFCmPAS.js";
export { f as CheckedConflict, O as OpenSource, g as RangeSource, h as Reader, i as blockHeaderBytes, j as checkCursor, k as checkCursorTopics, l as checkCursors, m as checkIdOrTime, n as checkPosition, o as checkQuery, p as checkReference, q as checkReplay, r as checkSelector, s as describeTopics, t as encodeBlock, u as isOverSeveral, v as nameOfPrefix, w as payloadBytesInBlock, x as replayConsumer, y as topicsOfCursor } from "./reader-BIFCmPAS.js";
export { d as dateOf, e as elapsedMsOf, n as nanoseconds } from "./clock-C8UYWNcJ.js";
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
declare function base64(bytes: Uint8Array): string;
interface EncodedAttributes {
    readonly bytes: Uint8Array;
    readonly hashes: Uint32Array;
}
declare function encodeAttributes(events: readonly (EventAttributes | undefined)[]): EncodedAttributes;
declare class BlockError extends Error {
}
declare function partsOf(range: BlockRange, attributes?: boolean): Block[];
declare function putNumber(view: DataView, at: number, value: number): void;
declare function takeNumber(view: DataView, at: number): number;
declare function viewOf(bytes: Uint8Array): DataView;
declare function rejectionAtCaller(error: unknown): Promise<never>;
declare function checkConsistencyOptions(options: ConsistencyOptions | undefined): Consistency;
interface CheckedConsumer extends ConsumerSettings {
    topics: CursorTopics;
    from: CheckedPosition;
}
declare function checkConsumerOptions(selector: TopicSelector, options?: ConsumerOptions): CheckedConsumer;
declare function checkNack(options: NackOptions): void;
declare function originOf({ attributes, }: Pick<LogEvent, "attributes">): DeadLetterOrigin | undefined;
declare function isCopyWithin(selector: CheckedSelector, event: Pick<LogEvent, "attributes">): boolean;
declare function textOfError(error: unknown): string | undefined;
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
    next(): Promise<IteratorResult<Delivery, undefined>>;
    end(): Promise<void>;
}
declare class HandlerLoop {
    #private;
    constructor(consumer: HandledConsumer, handler: EventHandler, options?: RunOptions);
    run(): Promise<void>;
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
    selector: CheckedSelector;
    from: CheckedPosition;
    reverse: boolean;
    follow: boolean;
    consistency: Consistency;
    bounds: ReaderBounds;
}
declare function checkRead(topics: TopicSelector, options: ReadOptions): CheckedRead;
declare function checkLimit(limit: number | undefined): number;
declare function checkSeek(topic: string, position: Position, options: SeekOptions): {
    from: CheckedPosition;
    nearest: "next" | "previous" | "closest";
    consistency: Consistency;
};
declare function withJson<Result extends object>(result: Result): Result;
declare const sharedFormatMax: number;
declare function checkRedact(topics: TopicSelector, options: RedactOptions): {
    query: CheckedQuery;
    reason: string;
};
declare function checkRetention(retention: Retention | null): Retention | null;
declare function sizeOfText(text: string): ParsedText<number>;
declare function textOfSize(bytes: number): string;
declare function checkTopics(options: TopicsOptions): {
    prefix: string;
    after: string | undefined;
    limit: number;
};
export { AppendPart, AppendReceipt, Block, BlockError, BlockRange, CheckedPosition, CheckedQuery, CheckedSelector, EventAttributes, HandlerLoop, NumberMap, ParsedText, ReaderBounds, ageOfText, backoffMs, base64, calendarDatesOfDigits, checkAppend, checkAppendAll, checkBoolean, checkConsistencyOptions, checkConsumerOptions, checkExport, checkImport, checkLimit, checkNack, checkNumber, checkOptions, checkRead, checkRedact, checkRetention, checkSeek, checkSignal, checkTopics, dateOfText, describeValue, durationMsOfText, durationOfText, durationUnitsMs, encodeAttributes, eventBytesMaxDefault, eventIdOfText, eventTimeOfText, exportEndBytesMax, idOrTimeOfText, isCopyWithin, sharedFormatMax as logFormatMax, nameBytes, nearest, originOf, outputOf, partsOf, pathOfText, positionOfText, putNumber, recordsHashOf, rejectionAtCaller, sizeOfText, takeNumber, textOfDuration, textOfError, textOfSize, timeOfText, trimPositionOfText, viewOf, withJson };
export type { CheckedRead, Output };
