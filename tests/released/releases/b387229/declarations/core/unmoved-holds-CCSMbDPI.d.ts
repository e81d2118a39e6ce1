import { C as Clock } from "./clock-CQl-z6gy.js";
import { a0 as BucketWidth, a5 as HistogramOptions, B as BasicLogApi, h as Receipt, Y as ProducerSequence, a6 as CursorDescription, i as Retention, J as RedactOptions, E as EventLogApi } from "./api-DEdWN18p.js";
import { R as ReadTopics, S as SeekOptions, L as LogEvent, g as TopicSelector, b as EventQueryItem } from "./read-api-uRZRHYDU.js";
import { C as CheckedSeek } from "./dead-letter-B1T5u9QG.js";
import { G as GoetheError, A as ArgumentError } from "./errors-DpqNbtks.js";
import { B as BaseDelivery, a as SettlingAction, M as MarkedRange, L as Loss, S as Span, P as Point, R as Redactor } from "./warn-DM15i3Jc.js";
import { b as CursorTopics } from "./collect-events-qatug4GK.js";
import { C as CheckedQuery } from "./event-query-DGg3Yvy7.js";
interface EngineFacts {
    readonly engine: "level" | "postgres";
    readonly log: object;
    readonly clock: Clock;
    readonly eventBytesMax: number;
}
declare function shareEngineFacts(facts: EngineFacts): void;
declare function engineFactsOf(log: unknown): EngineFacts | undefined;
interface Finding {
    what: string;
    state: "good" | "warning" | "bad";
    message: string;
    advice?: string;
}
declare function good(what: string, message: string): Finding;
declare function warning(what: string, message: string, advice: string): Finding;
declare function bad(what: string, message: string, advice: string): Finding;
declare function isBytes(value: unknown): value is Uint8Array;
declare function isDate(value: unknown): value is Date;
declare function isError(value: unknown): value is Error;
declare function isMap(value: unknown): value is Map<unknown, unknown>;
declare function isSet(value: unknown): value is Set<unknown>;
declare function isPromise(value: unknown): value is Promise<unknown>;
interface ExactHistogram {
    from?: bigint;
    to?: bigint;
    since?: bigint;
    until?: bigint;
    interval?: BucketWidth;
    timeZone?: string;
}
declare function exactHistogram(options: HistogramOptions, clock?: Clock): ExactHistogram;
declare function plainTopicOf(topics: ReadTopics, { from, nearest }: CheckedSeek, { match }: SeekOptions): string | undefined;
declare function seekByReads(log: Pick<BasicLogApi, "read" | "cursor">, topics: ReadTopics, { from, start, nearest, comparesTimes, consistency }: CheckedSeek, { match }: SeekOptions): Promise<LogEvent | undefined>;
interface Timed {
    readonly time?: bigint | Date | undefined;
}
declare function watchTimes<Result extends Receipt | Receipt[]>(log: object, parts: readonly Timed[], call: Promise<Result>): Promise<Result>;
declare function movedTimeWarning(parts: readonly Timed[], receipts: readonly Receipt[]): string | undefined;
declare function isFarFrom(id: bigint, time: bigint): boolean;
declare function warnOfClockBehind(log: object, behindMs: number): void;
interface Produced {
    readonly topic: string;
    readonly producer?: ProducerSequence | undefined;
    readonly payloads: {
        readonly length: number;
    };
}
type Counted = Pick<Receipt, "count" | "repeated">;
declare function warnOfReusedSequence(parts: readonly Produced[], receipts: readonly Counted[], scope?: object): void;
declare function reusedSequenceWarning(parts: readonly Produced[], receipts: readonly Counted[]): string | undefined;
interface BusyDeliveries {
    renew(delivery: DeliveryShell): void;
    delete(delivery: DeliveryShell): void;
}
declare abstract class DeliveryShell extends BaseDelivery {
    #private;
    readonly extend: () => void;
    get isOpen(): boolean;
    beginIn(busy: BusyDeliveries | undefined): void;
    fail(error: GoetheError): GoetheError;
    protected abstract sendSettlement(action: SettlingAction): Promise<void>;
    protected abstract sendExtension(): void;
    protected settle(action: SettlingAction): Promise<void>;
}
declare function checkPauseConsumer(selector: ReadTopics, consumer: string): CursorTopics;
declare function unknownConsumerError(topics: string, consumer: string): ArgumentError;
declare function silenceStepMs(timeoutMs: number): number;
declare function setSilenceTimer(clock: Clock, onSilence: () => void, timeoutMs: number, kind?: "background"): () => void;
declare function onlyMarksPlace({ consumer, hold, }: Pick<CursorDescription, "consumer" | "hold">): boolean;
declare const journalConsumers: readonly string[];
declare const statesOfLog: unique symbol;
declare function erasing<Result>(log: object, topics: TopicSelector, call: Promise<Result>): Promise<Result>;
interface NewLoss extends Loss {
    readonly throughId: bigint;
}
declare function hasLoss(point: string): boolean;
declare function withLoss(span: Span, loss: NewLoss | undefined): Span;
declare function lossOfMarks(ranges?: readonly MarkedRange[]): NewLoss | undefined;
interface ExportHeader {
    readonly version: number;
    readonly logId: string;
    readonly after: bigint;
    readonly lastId: bigint;
    readonly spans: readonly Span[] | undefined;
    readonly hasWaiting: boolean;
    readonly marked: readonly MarkedRange[];
}
declare function pointOfHeader({ spans, lastId, marked }: ExportHeader): Point | undefined;
interface ExportOrigin {
    logId: string;
    lastId: bigint;
    point: string;
    isOfEarlierVersion: boolean;
}
declare function originOfExport(source: AsyncIterable<Uint8Array>): Promise<ExportOrigin>;
interface PGliteDatabase {
    readonly waitReady: Promise<void>;
    readonly closed: boolean;
    query(text: string, values?: any[], options?: any): Promise<any>;
    exec(text: string, options?: any): Promise<any[]>;
    transaction<Result>(work: (transaction: any) => Promise<Result>): Promise<Result>;
}
declare function isPGlite(value: unknown): value is PGliteDatabase;
declare function pglitePool(_database: PGliteDatabase): never;
declare function journalOfWarning(text: string): string | undefined;
type DescribingLog = Pick<BasicLogApi, "describe">;
declare function warnOfWildcard(log: DescribingLog, topics: ReadTopics, onWarning?: (text: string) => void): void;
declare function warnOfWildcardRetention(log: DescribingLog, topic: string): void;
declare class KnownRetentions {
    #private;
    has(topic: string): boolean;
    note(topic: string, retention: Retention | null): void;
}
type Topics = Pick<KnownRetentions, "has">;
declare function shareRetentions<Known extends Topics>(log: object, topics: Known): Known;
declare function retentionsOf(log: object): Topics | undefined;
declare class RedactedTags {
    #private;
    constructor({ items }: CheckedQuery);
    watch(redact: Redactor): Redactor;
    get warnings(): string[];
}
declare function warnOfRedaction(log: object, { keepTags, onWarning }: RedactOptions, warnings: readonly string[]): void;
declare function warnOfRemainingRuns(log: Pick<EventLogApi, "read">, { match, dryRun, onWarning }: RedactOptions, topics?: TopicSelector, mayName?: (journal: string) => boolean): Promise<void>;
declare function isOfRemainingRuns(warning: string): boolean;
declare function runsAbout(log: Pick<EventLogApi, "read">, topics: TopicSelector, items: readonly EventQueryItem[], limit?: number): Promise<Map<string, Set<string>>>;
declare function prefixedTag(prefix: string, tag: string): string;
type HoldingLog = Pick<BasicLogApi, "cursors"> & Partial<Pick<EventLogApi, "describeConsumer" | "projections">> & {
    readonly id?: string;
};
declare const heldTopicsMax = 100;
declare function isSameDay(one: bigint, other: bigint): boolean;
declare function longHeldBefore(now: bigint): bigint;
declare function holdOfProjection(name: string): string;
declare function excuseHold(log: HoldingLog, topics: string, consumer: string): () => void;
declare function warnOfUnmovedHolds(log: HoldingLog, topic: string, now: bigint): Promise<void>;
export { lossOfMarks as $, reusedSequenceWarning as A, runsAbout as B, seekByReads as C, DeliveryShell as D, setSilenceTimer as G, shareRetentions as H, warnOfRedaction as I, warnOfReusedSequence as J, KnownRetentions as K, warnOfUnmovedHolds as L, warnOfWildcard as M, warnOfWildcardRetention as N, warning as O, watchTimes as Q, RedactedTags as V, heldTopicsMax as W, isFarFrom as X, isSameDay as Y, journalConsumers as Z, longHeldBefore as _, pointOfHeader as a0, shareEngineFacts as a1, silenceStepMs as a2, statesOfLog as a3, unknownConsumerError as a4, warnOfClockBehind as a5, warnOfRemainingRuns as a6, withLoss as a7, bad as b, checkPauseConsumer as c, erasing as d, engineFactsOf as e, exactHistogram as f, excuseHold as g, good as h, hasLoss as i, holdOfProjection as j, isBytes as k, isDate as l, isError as m, isMap as n, isOfRemainingRuns as o, isPGlite as p, isPromise as q, isSet as r, journalOfWarning as s, movedTimeWarning as t, onlyMarksPlace as u, originOfExport as v, pglitePool as w, plainTopicOf as x, prefixedTag as y, retentionsOf as z };
export type { EngineFacts as E, Finding as F, PGliteDatabase as P, ExactHistogram as R, ExportHeader as S, DescribingLog as T, HoldingLog as U, ExportOrigin as a };
