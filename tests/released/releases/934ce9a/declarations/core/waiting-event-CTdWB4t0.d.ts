import { v as ParsedText, w as ConflictingEvents, x as Recurrence } from "./clock-FYc2PPrx.js";
import { d as EventQuery, A as AbortSignalLike, G as GoetheError, e as EventAttributes, L as LogEvent } from "./errors-kJeBFqHA.js";
type Interval = `${number}${"m" | "h" | "d" | "w"}`;
declare function intervalMs(interval: Interval): number;
declare function intervalOfText(text: string): ParsedText<Interval>;
type BucketWidth = Interval | "month" | "year";
declare function bucketWidthOfText(text: string): ParsedText<BucketWidth>;
interface TopicsOptions {
    prefix?: string | undefined;
    trimmedAfter?: bigint | undefined;
    deletedAfter?: bigint | undefined;
    after?: string | undefined;
    limit?: number | undefined;
}
interface EventPlace {
    id: bigint;
    sequence: number;
    time: Date;
}
interface TopicDescription {
    topic: string;
    createdAt: Date;
    first: EventPlace | undefined;
    last: EventPlace;
    count: number;
    bytes: number;
    retention: Retention | null;
}
interface Retention {
    ageMs?: number | undefined;
    bytes?: number | undefined;
    count?: number | undefined;
}
interface HistogramOptions {
    from?: Date | bigint | undefined;
    to?: Date | bigint | undefined;
    interval?: BucketWidth | undefined;
}
interface HistogramBucket {
    start: Date;
    count: number;
    bytes: number;
}
interface TrimOptions {
    before: bigint | number | Date;
}
interface TrimResult {
    count: number;
    throughSequence: number;
    heldBy: string | undefined;
}
interface VerifyOptions {
    signal?: AbortSignalLike | undefined;
}
type VerifyStep = {
    type: "progress";
    phase: "events" | "commits" | "index" | "cursors" | "records";
    checked: number;
} | {
    type: "problem";
    keyspace: "events" | "commits" | "index" | "cursors" | "topics" | "producers" | "labels" | "meta";
    topic: string | undefined;
    key: string;
    file?: string;
    message: string;
};
interface RedactOptions {
    match: EventQuery;
    reason: string;
    keepTags?: readonly string[] | undefined;
    dryRun?: boolean | undefined;
}
interface ErasureOptions {
    signal?: AbortSignalLike | undefined;
}
interface RedactResult {
    count: number;
}
type ByteSink = {
    getWriter(): ByteSinkWriter;
} | ((chunk: Uint8Array) => unknown);
interface ByteSinkWriter {
    write(chunk: Uint8Array): Promise<unknown>;
    close(): Promise<unknown>;
    abort(reason?: unknown): Promise<unknown>;
}
interface TransferProgress {
    events: number;
    bytes: number;
    lastId: bigint;
}
interface ExportOptions {
    after?: bigint | undefined;
    since?: string | undefined;
    onDamage?: ((error: GoetheError) => void) | undefined;
    onProgress?: ((progress: TransferProgress) => void) | undefined;
    signal?: AbortSignalLike | undefined;
}
interface ImportOptions {
    onProgress?: ((progress: TransferProgress) => void) | undefined;
    signal?: AbortSignalLike | undefined;
}
interface TransferResult extends TransferProgress {
    logId: string;
    point?: string;
    lackingTopics?: string[];
}
interface WaitingFields {
    topic: string;
    key: string;
    at: Date;
    position: string;
    payload: Uint8Array;
    attributes: EventAttributes | undefined;
    unless: ConflictingEvents | undefined;
    recurrence?: Recurrence | undefined;
}
declare class WaitingEvent {
    #private;
    readonly topic: string;
    readonly key: string;
    readonly at: Date;
    readonly position: string;
    readonly type: string | undefined;
    readonly tags: readonly string[];
    readonly payload: Uint8Array;
    readonly unless: ConflictingEvents | undefined;
    readonly recurrence: Recurrence | undefined;
    constructor({ topic, key, at, position, payload, attributes, unless, recurrence, }: WaitingFields);
    get attributes(): EventAttributes | undefined;
    get metadata(): LogEvent["metadata"];
    get data(): unknown;
    text(): string;
    toJSON(): object;
}
export { WaitingEvent as W, bucketWidthOfText as l, intervalMs as m, intervalOfText as n };
export type { ByteSink as B, ErasureOptions as E, HistogramOptions as H, ImportOptions as I, RedactOptions as R, TopicsOptions as T, VerifyOptions as V, TopicDescription as a, HistogramBucket as b, TrimOptions as c, TrimResult as d, RedactResult as e, Retention as f, VerifyStep as g, ExportOptions as h, TransferResult as i, Interval as j, BucketWidth as k, TransferProgress as o, ByteSinkWriter as p, EventPlace as q };
