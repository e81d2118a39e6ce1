import { NewEvent, Receipt, EventLogApi, AppendConditions, Expectation } from "@goethe/core";
import { EventAttributes } from "@goethe/core/contract";
import { Readable } from "node:stream";
interface InputEvent {
    topic: string;
    payload: Uint8Array;
    attributes?: EventAttributes | undefined;
    time: bigint | undefined;
    keepRecords?: true | undefined;
}
declare function eventToAppend(payload: Uint8Array, attributes: EventAttributes | undefined): Uint8Array | NewEvent;
declare class RepeatedColumns {
    #private;
    constructor(choices: ReadonlyMap<string, readonly string[]>, place: string);
    get note(): string;
    hasPlainNumbers(name: string): boolean;
    renamed(row: object): Record<string, unknown>;
    refuseAmbiguous(path: string): void;
}
interface InputRecord {
    readonly payload: Uint8Array;
    readonly place: string;
    readonly isRow?: true;
    readonly row?: WrittenRow;
}
interface WrittenRow {
    readonly table: WrittenTable;
    readonly bytes: Uint8Array;
    readonly mayJoinRows: boolean;
}
interface WrittenTable {
    readonly header: Uint8Array | undefined;
    readonly delimiter: string;
    readonly repeatedColumns: RepeatedColumns | undefined;
}
interface AttributeFieldOptions {
    typeField?: string;
    tagField?: string[];
    metaField?: string[];
    dataField?: string;
}
interface NamedField {
    readonly name: string | undefined;
    readonly path: string;
}
declare function namedField(text: string): NamedField;
interface Appended {
    count: number;
    topics: Set<string>;
    first: Receipt | undefined;
    last: Receipt | undefined;
    late: number;
}
type StreamConditions = Pick<AppendConditions, "expect" | "unless">;
declare class BatchAppender {
    #private;
    readonly appended: Appended;
    constructor(log: EventLogApi, conditions?: StreamConditions);
    add(input: InputEvent, expect?: Expectation): Promise<void>;
    flush(): void;
    finish(): Promise<Appended>;
    settle(): Promise<void>;
}
declare function isLate(time: bigint, id: bigint): boolean;
declare const repeatedHourRules: readonly [
    "order",
    "series"
];
type RepeatedHourRule = (typeof repeatedHourRules)[number];
interface OrderOptions {
    repeatedHour?: RepeatedHourRule;
    newestFirst?: boolean;
}
interface TimeOptions extends OrderOptions {
    timeFormat?: string;
    timeZone?: string;
}
type InputFault = "content" | "options" | "missing";
declare class InputError extends Error {
    readonly advice: string | undefined;
    readonly fault: InputFault;
    readonly removesEarlierLines: boolean;
    readonly concernsAllRows?: boolean;
    readonly rowFault?: string | undefined;
    constructor(message: string, options?: {
        advice?: string | (() => string);
        fault?: InputFault;
        cause?: unknown;
        removesEarlierLines?: boolean;
        concernsAllRows?: boolean;
        rowFault?: string;
    });
}
interface Input extends AsyncIterable<Uint8Array> {
    readonly name: string;
    readonly sizeBytes: number | undefined;
    readonly bytesRead: number;
}
interface InputSource {
    readonly input: Readable;
    readonly signal: AbortSignal;
}
declare function openInput(path: string, { input, signal }: InputSource): Promise<Input>;
declare function unreadable(path: string, cause: NodeJS.ErrnoException): InputError;
declare const inputFormats: readonly [
    "auto",
    "lines",
    "json",
    "csv",
    "tsv",
    "events"
];
type InputFormat = (typeof inputFormats)[number];
interface InputOptions {
    format?: InputFormat;
    encoding?: string;
    delimiter?: string;
    skipLines?: number;
    skipFooter?: number;
    comment?: readonly string[];
    arrayField?: string;
    allowMissingArray?: boolean;
    followsRecords?: boolean;
    columns?: readonly string[];
    allowShortRows?: boolean;
    literalQuotes?: boolean;
    onBadRow?: ((error: InputError, row?: WrittenRow) => void) | undefined;
    needsJson?: boolean;
    recordBytesMax?: (() => Promise<number>) | undefined;
    onLargeValue?: ((error: InputError) => void) | undefined;
    skipBadRows?: boolean;
}
type OnNote = (note: string) => Promise<void>;
declare function recordsOf(input: Input, options: InputOptions, onNote: OnNote): AsyncGenerator<InputRecord[]>;
type RecordParser = (record: InputRecord) => InputEvent;
interface EventOptions extends InputOptions, AttributeFieldOptions, TimeOptions {
    topicField?: string;
    timeField?: string;
    sort?: boolean;
    dataAsText?: boolean;
}
declare function hasFields(options: EventOptions): boolean;
interface ParserContext {
    topic: string | undefined;
    isImport: boolean;
    attributes?: EventAttributes | undefined;
    onNote: OnNote;
}
declare class EventParser {
    #private;
    readonly parse: RecordParser;
    readonly needsJson: boolean;
    readonly storesWholeRecords: boolean;
    constructor(options: EventOptions, { topic, isImport, attributes, onNote }: ParserContext);
    get adviceOnOrder(): string | undefined;
    reportClockChanges(): Promise<void>;
    end(): Promise<void>;
}
interface PlacedEvent {
    event: InputEvent;
    place: string;
}
declare class EventSorter {
    #private;
    count: number;
    constructor(runBytes?: number, options?: {
        newestFirst?: boolean | undefined;
    });
    add(event: InputEvent, place: string): Promise<void>;
    sorted(signal: AbortSignal): AsyncGenerator<PlacedEvent>;
    close(): Promise<void>;
}
interface ComparisonOptions {
    allowLate: boolean;
    allowChanged?: boolean;
    comparesTimes?: boolean;
    comparesShiftedTimes?: boolean;
}
interface ImportPlanOptions extends ComparisonOptions {
    resume: boolean;
    resumeAfter?: bigint | undefined;
    add: boolean;
    sort?: boolean;
    onNote?: (note: string) => Promise<void>;
    adviceOnOrder?: () => string | undefined;
}
declare class ImportPlan {
    #private;
    skipped: number;
    constructor(log: EventLogApi | undefined, options: ImportPlanOptions);
    expectationFor(event: InputEvent, where: string): Promise<number | undefined>;
    end(): Promise<string[]>;
}
declare function lastIdOf(log: EventLogApi): Promise<bigint>;
declare function shellWord(text: string): string;
declare const bytesEncoding = "bytes";
export { BatchAppender, EventParser, EventSorter, ImportPlan, InputError, bytesEncoding, eventToAppend, hasFields, inputFormats, isLate, lastIdOf, namedField, openInput, recordsOf, repeatedHourRules, shellWord, unreadable };
export type { Appended, EventOptions, Input, InputEvent, InputFault, InputOptions, InputRecord, OnNote, WrittenRow, WrittenTable };
