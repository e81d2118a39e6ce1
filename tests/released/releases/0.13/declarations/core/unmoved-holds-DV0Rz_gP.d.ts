import { C as Clock } from "./clock-CQl-z6gy.js";
import { a1 as BucketWidth, a6 as HistogramOptions, B as BasicLogApi, r as Receipt, Z as ProducerSequence, a7 as CursorDescription, t as DeleteTopicOptions, o as Retention, K as RedactOptions, E as EventLogApi } from "./api-BDzZlhjq.js";
import { R as ReadTopics, S as SeekOptions, L as LogEvent, c as TopicSelector, b as EventQueryItem } from "./read-api-CKI4iON8.js";
import { C as CheckedSeek } from "./dead-letter-omS7wbTs.js";
import { G as GoetheError, A as ArgumentError } from "./errors-DpqNbtks.js";
import { B as BaseDelivery, a as SettlingAction, R as RetryNowOptions, M as MarkedRange, L as Loss, S as Span, P as Point, b as Redactor } from "./warn-DkIV1QTV.js";
import { b as CursorTopics } from "./collect-events-C3s3jfFS.js";
import { C as CheckedQuery } from "./event-query-CbioObqY.js";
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
interface CheckedRetry extends Pick<RetryNowOptions, "id" | "signal"> {
    readonly topics: CursorTopics;
    readonly match: CheckedQuery | undefined;
}
declare function checkRetryNow(selector: ReadTopics, consumer: string, options?: RetryNowOptions): CheckedRetry;
declare function silenceStepMs(timeoutMs: number): number;
declare function setSilenceTimer(clock: Clock, onSilence: () => void, timeoutMs: number, kind?: "background"): () => void;
declare function onlyMarksPlace({ consumer, hold, }: Pick<CursorDescription, "consumer" | "hold">): boolean;
declare const journalConsumers: readonly string[];
declare const statesOfLog: unique symbol;
declare function erasing<Result>(log: object, topics: TopicSelector, call: Promise<Result>): Promise<Result>;
interface DeleteConditions {
    readonly lastId: bigint | undefined;
    readonly ifUnused: boolean;
}
declare function checkDeleteOptions(options: DeleteTopicOptions | undefined): DeleteConditions;
declare function withoutIndex(topic: string, options: DeleteTopicOptions | undefined, array: unknown): DeleteTopicOptions | undefined;
declare function hasConditions({ lastId, ifUnused }: DeleteConditions): boolean;
declare function hasOtherLastEvent(topic: string, lastId: bigint): GoetheError;
declare function isHeldTopic(topic: string, consumer: string): GoetheError;
declare function hasScheduledEvents(topic: string): GoetheError;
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
declare function warnOfWildcardRedaction(log: DescribingLog, topics: TopicSelector, onWarning?: (text: string) => void): Promise<void>;
declare function warnOfWildcardUnschedule(log: DescribingLog, topic: string): Promise<void>;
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
export { plainTopicOf as A, prefixedTag as B, retentionsOf as C, DeliveryShell as D, reusedSequenceWarning as G, runsAbout as H, seekByReads as I, setSilenceTimer as J, KnownRetentions as K, shareRetentions as L, warnOfRedaction as M, warnOfReusedSequence as N, warnOfUnmovedHolds as O, warnOfWildcard as Q, warnOfWildcardRetention as R, warnOfWildcardUnschedule as S, warning as T, watchTimes as U, withoutIndex as V, RedactedTags as a0, hasOtherLastEvent as a1, hasScheduledEvents as a2, heldTopicsMax as a3, isFarFrom as a4, isHeldTopic as a5, isSameDay as a6, journalConsumers as a7, longHeldBefore as a8, lossOfMarks as a9, pointOfHeader as aa, shareEngineFacts as ab, silenceStepMs as ac, statesOfLog as ad, unknownConsumerError as ae, warnOfClockBehind as af, warnOfRemainingRuns as ag, warnOfWildcardRedaction as ah, withLoss as ai, bad as b, checkDeleteOptions as c, checkPauseConsumer as d, checkRetryNow as e, engineFactsOf as f, erasing as g, exactHistogram as h, excuseHold as i, good as j, hasConditions as k, hasLoss as l, holdOfProjection as m, isBytes as n, isDate as o, isError as p, isMap as q, isOfRemainingRuns as r, isPGlite as s, isPromise as t, isSet as u, journalOfWarning as v, movedTimeWarning as w, onlyMarksPlace as x, originOfExport as y, pglitePool as z };
export type { HoldingLog as $, EngineFacts as E, Finding as F, PGliteDatabase as P, ExactHistogram as W, ExportHeader as X, CheckedRetry as Y, DeleteConditions as Z, DescribingLog as _, ExportOrigin as a };
