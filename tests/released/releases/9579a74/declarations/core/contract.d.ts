import { A as AppendPart, C as ConsumerSettings, a as CheckedPosition, b as CheckedSelector, R as ReaderBounds } from "./reader-WgZnbotu.js";
export { B as Block, c as BlockError, d as BlockRange, O as OpenSource, e as RangeSource, f as Reader, g as checkCursor, h as checkCursors, i as checkIdOrTime, j as checkPosition, k as checkReference, l as checkSelector } from "./reader-WgZnbotu.js";
import { A as AppendConditions, a as AppendEntry, C as ConsistencyOptions, b as Consistency, c as ConsumerOptions, E as ExportOptions, B as ByteSink, I as ImportOptions, P as Position, T as TopicSelector, R as ReadOptions, S as SeekOptions, d as Retention, e as TopicsOptions } from "./errors-D7LXlVQk.js";
export { f as Interval, g as abortedError, h as assert, i as intervalMs, u as unreachable } from "./errors-D7LXlVQk.js";
export { d as dateOf, n as nanoseconds } from "./clock-9CJvtKIW.js";
declare function checkAppend(topic: string, payloads: Uint8Array | readonly Uint8Array[], conditions: AppendConditions | undefined): AppendPart;
declare function checkAppendAll(entries: readonly AppendEntry[]): AppendPart[];
declare function checkOptions(options: unknown, known: readonly string[]): void;
declare function checkNumber(name: string, value: number | undefined, bounds: {
    default: number;
    min: number;
    max?: number;
}): number;
declare function checkBoolean(name: string, value: unknown): boolean;
declare function checkSignal(signal: unknown): void;
declare function backoffMs(failures: number, random: () => number, maxMs: number): number;
declare function checkConsistencyOptions(options: ConsistencyOptions | undefined): Consistency;
declare function checkConsumerOptions(topic: string, options?: ConsumerOptions): ConsumerSettings & {
    from: CheckedPosition;
};
declare function dateOfText(text: string): Date | undefined;
declare const durationUnitsMs: {
    readonly ms: 1;
    readonly s: 1000;
    readonly m: 60000;
    readonly h: 3600000;
    readonly d: 86400000;
    readonly w: 604800000;
};
declare function durationMsOfText(text: string): number | undefined;
declare function checkExport(options: ExportOptions): bigint;
interface Output {
    write(chunk: Uint8Array): Promise<unknown>;
    close(): Promise<unknown>;
    abort(reason: unknown): Promise<unknown>;
}
declare function outputOf(sink: ByteSink): Output;
declare function checkImport(source: AsyncIterable<Uint8Array>, options: ImportOptions): void;
type NameKind = "topic" | "consumer" | "producer id";
declare function nameBytes(kind: NameKind, name: unknown): Uint8Array;
declare function describeValue(value: unknown): string;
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
type ParsedText<Value> = {
    readonly value: Value;
} | {
    readonly expected: string;
};
declare function positionOfText(text: string, now: bigint): ParsedText<Position>;
declare function idOrTimeOfText(text: string, now: bigint): ParsedText<bigint | Date>;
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
declare function checkRetention(retention: Retention | null): Retention | null;
declare function checkTopics(options: TopicsOptions): {
    prefix: string;
    after: string | undefined;
    limit: number;
};
export { AppendPart, CheckedPosition, type CheckedRead, CheckedSelector, NumberMap, type Output, type ParsedText, ReaderBounds, backoffMs, checkAppend, checkAppendAll, checkBoolean, checkConsistencyOptions, checkConsumerOptions, checkExport, checkImport, checkLimit, checkNumber, checkOptions, checkRead, checkRetention, checkSeek, checkSignal, checkTopics, dateOfText, describeValue, durationMsOfText, durationUnitsMs, eventIdOfText, idOrTimeOfText, nameBytes, outputOf, positionOfText };
