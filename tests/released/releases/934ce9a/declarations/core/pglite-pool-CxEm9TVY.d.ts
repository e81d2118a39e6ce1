import { G as GoetheError, R as ReadTopics, i as ArgumentError, T as TopicSelector } from "./errors-kJeBFqHA.js";
import { B as BaseDelivery, a as SettlingAction, M as MarkedRange, L as Loss, S as Span, P as Point } from "./permanent-error-Cu3WT1K8.js";
import { a as CursorTopics } from "./collect-events-Bs0EddWX.js";
import { C as Clock } from "./clock-FYc2PPrx.js";
interface Finding {
    what: string;
    state: "good" | "warning" | "bad";
    message: string;
    advice?: string;
}
declare function good(what: string, message: string): Finding;
declare function warning(what: string, message: string, advice: string): Finding;
declare function bad(what: string, message: string, advice: string): Finding;
declare function nextTurn(): Promise<void>;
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
interface PGliteResult {
    rows: any[];
    affectedRows?: number;
}
interface PGliteStatements {
    query(text: string, values?: any[], options?: any): Promise<PGliteResult>;
    exec(text: string, options?: any): Promise<PGliteResult[]>;
}
interface Statement {
    readonly text: string;
    readonly values?: unknown[] | undefined;
    readonly rowMode?: "array";
    readonly types?: {
        getTypeParser(type: number, format: "text"): unknown;
    };
}
interface StatementResult {
    rows: any[];
    rowCount: number;
}
interface PGliteDatabase extends PGliteStatements {
    readonly waitReady: Promise<void>;
    readonly closed: boolean;
    transaction<Result>(work: (transaction: PGliteTransaction) => Promise<Result>): Promise<Result>;
}
interface PGliteTransaction extends PGliteStatements {
    rollback(): Promise<void>;
}
interface LocalDatabase extends PGliteDatabase {
    readonly parsers: object;
    isInTransaction(): boolean;
}
declare function isPGlite(value: unknown): value is PGliteDatabase;
declare function pglitePool(given: PGliteDatabase): {
    connect(): Promise<PGliteClient>;
};
declare class PGliteClient {
    #private;
    constructor(database: LocalDatabase);
    query(statement: string | Statement, values?: unknown[]): Promise<StatementResult>;
    release(): void;
    on(): void;
    off(): void;
}
export { DeliveryShell as D, bad as b, checkPauseConsumer as c, pointOfHeader as d, erasing as e, silenceStepMs as f, good as g, hasLoss as h, isPGlite as i, statesOfLog as j, withLoss as k, lossOfMarks as l, nextTurn as n, originOfExport as o, pglitePool as p, setSilenceTimer as s, unknownConsumerError as u, warning as w };
export type { ExportOrigin as E, Finding as F, PGliteDatabase as P, ExportHeader as a };
