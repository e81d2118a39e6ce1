import { r as Receipt, v as Durability, w as CursorsOptions, x as CursorApi, g as EventReference, y as CursorPosition, z as CursorReadOptions, f as CommittedEvent, F as ExportOptions, G as ImportOptions, H as ByteSink, J as ErasureOptions, K as RedactOptions, L as TopicsOptions } from "./api-BDzZlhjq.js";
import { l as ConsistencyOptions, C as Consistency, L as LogEvent, m as DeadLetterOrigin, R as ReadTopics, P as Position, A as AbortSignalLike, i as EventReader, e as PositionInput, D as DisposableReader, k as CursorStart, g as ReadOptions, c as TopicSelector } from "./read-api-CKI4iON8.js";
import { c as CheckedTopics, h as DeclaredHolds, a as CursorOwner, g as CheckedPosition } from "./collect-events-C3s3jfFS.js";
import { C as CheckedQuery } from "./event-query-CbioObqY.js";
import { O as OwnCursorOptions, C as CursorReadBounds, R as ReaderBounds } from "./reader-DJqzhCXS.js";
import { C as Clock } from "./clock-CQl-z6gy.js";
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
declare function checkOptions(options: unknown, known: readonly string[], hints?: Readonly<Record<string, string>>): void;
declare function checkNumber(name: string, value: number | undefined, bounds: {
    default: number;
    min: number;
    max?: number;
}): number;
declare function checkBoolean(name: string, value: unknown): boolean;
declare function checkSignal(signal: unknown): void;
declare function checkPageLimit(limit: number | undefined): number;
declare function backoffMs(failures: number, random: () => number, maxMs: number, firstMs?: number): number;
declare function rejectionAtCaller(error: unknown): Promise<never>;
declare function checkConsistency(consistency: unknown): Consistency;
declare function checkConsistencyOptions(options: ConsistencyOptions | undefined): Consistency;
declare function originOf({ attributes, }: Pick<LogEvent, "attributes">): DeadLetterOrigin | undefined;
declare function originsOf(event: Pick<LogEvent, "attributes">): DeadLetterOrigin[];
declare function withOriginOf(event: Pick<LogEvent, "attributes">, metadataJson: string): string;
declare function isCopyWithin(selector: CheckedTopics, event: Pick<LogEvent, "attributes"> & {
    readonly topic?: string;
}): boolean;
declare function topicsOf({ topic, consumerTopics, }: Pick<DeadLetterOrigin, "topic" | "consumerTopics">): string;
declare function isOf(event: LogEvent, topics: string, consumer: string): boolean;
declare function originalOf(event: LogEvent): LogEvent | undefined;
declare function checkCursors(options: CursorsOptions): CursorsOptions & {
    limit: number;
};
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
    saveStart?(from: Position): Promise<void>;
}
interface CursorTransport extends CursorWrites {
    readonly keepsOrder: boolean;
    assertOpen?(): void;
    beforeAppends?<Result>(call: Promise<Result>): Promise<Result>;
    point?(): string | undefined;
    read(begin: () => Promise<EventReference>, options: CursorReadBounds): EventReader;
    lag(consistency: Consistency): Promise<number>;
    position(consistency: Consistency): Promise<CursorPosition | undefined>;
    startsAnew?(): Promise<boolean>;
}
declare class CursorShell implements CursorApi {
    #private;
    readonly topic: string;
    readonly consumer: string;
    constructor(topics: ReadTopics, consumer: string, options: OwnCursorOptions | undefined, transportOf: (cursor: CheckedCursor) => CursorTransport, holds?: DeclaredHolds, owner?: CursorOwner);
    get session(): number | undefined;
    begin(from?: PositionInput, signal?: AbortSignalLike): Promise<EventReference>;
    read(options?: CursorReadOptions): DisposableReader;
    saveStart(from: Position): Promise<void>;
    startsAnew(): Promise<boolean>;
    commit(event: CommittedEvent, options?: unknown): Promise<void>;
    seek(position: CursorStart): Promise<void>;
    lag(options?: ConsistencyOptions): Promise<number>;
    position(options?: ConsistencyOptions): Promise<CursorPosition | undefined>;
    delete(): Promise<void>;
}
declare function checkExport(options: ExportOptions): bigint;
declare function checkImport(source: AsyncIterable<Uint8Array>, options: ImportOptions): void;
interface Output {
    write(chunk: Uint8Array): Promise<unknown>;
    close(): Promise<unknown>;
    abort(reason: unknown): Promise<unknown>;
}
declare function outputOf(sink: ByteSink): Output;
type NameKind = "topic" | "consumer" | "producer id";
declare function nameBytes(kind: NameKind, name: unknown): Uint8Array;
declare function describeValue(value: unknown): string;
interface CheckedRead {
    selector: CheckedTopics;
    from: CheckedPosition;
    start: Position | undefined;
    sourceLimit: number;
    reverse: boolean;
    follow: boolean;
    consistency: Consistency;
    bounds: ReaderBounds;
}
declare function checkRead(topics: ReadTopics, options: ReadOptions, clock?: Clock): CheckedRead;
declare function checkLimit(limit: number | undefined): number;
declare function withJson<Result extends object>(result: Result): Result;
interface CheckedRedaction {
    query: CheckedQuery;
    reason: string;
    keepTags: string[];
    dryRun: boolean;
}
declare function checkRedact(topics: TopicSelector, options: RedactOptions): CheckedRedaction;
declare function checkErasureOptions(options: ErasureOptions | undefined): void;
declare function checkTopics(options: TopicsOptions): {
    prefix: string;
    after: string | undefined;
    limit: number;
    trimmedAfter?: bigint | undefined;
    deletedAfter?: bigint | undefined;
};
export { AppendReceipt as A, checkConsistency as B, checkPageLimit as D, isOf as E, originalOf as F, originsOf as G, topicsOf as H, withOriginOf as I, CursorShell as b, backoffMs as e, checkBoolean as f, checkConsistencyOptions as g, checkCursors as h, checkErasureOptions as i, checkExport as j, checkImport as k, checkLimit as l, checkNumber as m, checkOptions as n, checkRead as o, checkRedact as p, checkSignal as q, checkTopics as r, describeValue as s, isCopyWithin as t, nameBytes as u, originOf as v, outputOf as w, rejectionAtCaller as x, withJson as y };
export type { CheckedCursor as C, Output as O, CheckedRead as a, CursorTransport as c, CursorWrites as d, CheckedRedaction as z };
