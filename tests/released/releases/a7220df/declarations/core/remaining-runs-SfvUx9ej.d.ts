import { G as GoetheError, A as ArgumentError } from "./errors-9pRGjbFD.js";
import { B as BaseDelivery, a as SettlingAction, M as MarkedRange, L as Loss, S as Span, P as Point, R as Redactor } from "./warn-DtOGk2aJ.js";
import { c as ReadTopics, T as TopicSelector, b as EventQueryItem } from "./read-api-Dcwz4nVd.js";
import { a as CursorTopics } from "./collect-events-Bj2XNwhI.js";
import { C as Clock } from "./clock-C8UYWNcJ.js";
import { q as Retention, s as RedactOptions, E as EventLogApi } from "./api-D2jy3ORH.js";
import { C as CheckedQuery } from "./event-query-KELxsH4S.js";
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
declare function warnOfRemainingRuns(log: Pick<EventLogApi, "read">, { match, dryRun, onWarning }: RedactOptions): Promise<void>;
declare function journalOfWarning(text: string): string | undefined;
declare function runsAbout(log: Pick<EventLogApi, "read">, topics: TopicSelector, items: readonly EventQueryItem[], limit?: number): Promise<Map<string, Set<string>>>;
declare function prefixedTag(prefix: string, tag: string): string;
export { statesOfLog as A, unknownConsumerError as B, warnOfRemainingRuns as C, DeliveryShell as D, withLoss as G, KnownRetentions as K, RedactedTags as R, isDate as a, bad as b, checkPauseConsumer as c, isError as d, erasing as e, isMap as f, good as g, hasLoss as h, isBytes as i, isPGlite as j, isPromise as k, isSet as l, journalOfWarning as m, prefixedTag as n, originOfExport as o, pglitePool as p, runsAbout as q, retentionsOf as r, setSilenceTimer as s, shareRetentions as t, warning as u, warnOfRedaction as w, lossOfMarks as x, pointOfHeader as y, silenceStepMs as z };
export type { ExportOrigin as E, Finding as F, PGliteDatabase as P, ExportHeader as v };
