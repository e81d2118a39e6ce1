interface AbortSignalLike {
    readonly aborted: boolean;
    readonly reason?: unknown;
    addEventListener(type: "abort", listener: () => void, options?: {
        once?: boolean;
    }): void;
    removeEventListener(type: "abort", listener: () => void): void;
}
type RuntimeAbortSignal = typeof globalThis extends {
    AbortSignal: {
        prototype: infer Signal;
    };
} ? Signal : AbortSignalLike;
declare function onAbort(signal: AbortSignalLike, callback: () => void): () => void;
declare function unlessAborted<Value>(pending: Promise<Value>, signal: AbortSignalLike): Promise<Value>;
interface DeadLetterOrigin {
    readonly topic: string;
    readonly id: string;
    readonly sequence: number;
    readonly consumer: string;
    readonly attempts: number;
    readonly consumerTopics?: string | undefined;
    readonly error?: string | undefined;
    readonly stack?: string | undefined;
    readonly before?: unknown;
}
interface Occurrence {
    readonly key: string;
    readonly at: string;
    readonly lastAt: string;
}
declare class EventAttributes {
    #private;
    readonly type: string | undefined;
    readonly tags: readonly string[];
    readonly metadataJson: string | undefined;
    constructor(type: string | undefined, tags: readonly string[], metadataJson: string | undefined);
    get storedTags(): readonly string[];
    get size(): number;
    get metadata(): Readonly<Record<string, unknown>> | undefined;
}
declare const inspect: unique symbol;
type Bytes = ReturnType<Uint8Array["slice"]>;
interface EventJson {
    topic: string;
    id: string;
    sequence: number;
    time: string;
    type?: string;
    tags?: readonly string[];
    metadata?: Readonly<Record<string, unknown>>;
    payload?: string;
    payloadBase64?: string;
}
type EventObject<Event extends EventContent = EventContent> = Event extends {
    readonly type: string;
} ? EventJson & {
    type: Event["type"];
    data: Event["data"];
} : EventJson & {
    data?: Event["data"];
};
interface EventContent {
    readonly type: string | undefined;
    readonly data: unknown;
}
interface Redaction {
    readonly at: string;
    readonly reason: string;
    readonly lost?: true;
}
declare class LogEvent {
    readonly id: bigint;
    readonly sequence: number;
    readonly topic: string;
    readonly payload: Bytes;
    readonly attributes: EventAttributes | undefined;
    constructor(id: bigint, sequence: number, topic: string, payload: Uint8Array, attributes?: EventAttributes);
    get type(): string | undefined;
    get tags(): readonly string[];
    get metadata(): Readonly<{
        [name: string]: unknown;
        deadLetter?: DeadLetterOrigin;
        occurrence?: Occurrence;
    }> | undefined;
    get redacted(): Redaction | undefined;
    get data(): unknown;
    get time(): Date;
    text(): string;
    json<T = unknown>(): T;
    toObject<Event extends LogEvent>(this: Event): EventObject<Event>;
    toJSON(): EventJson;
    [inspect](_depth: number, options: object, show: (value: unknown, options: object) => string): string;
}
type TopicSelector = string | {
    readonly prefix: string;
};
type ReadTopics = TopicSelector | readonly string[];
type EventQuery = EventQueryItem | readonly EventQueryItem[];
interface EventQueryItem {
    readonly types?: readonly string[] | undefined;
    readonly tags?: readonly string[] | undefined;
}
interface EventShape {
    readonly type: string;
    readonly data?: unknown;
    readonly metadata?: object | undefined;
}
type EventOf<Shape extends EventShape> = [
    Shape
] extends [
    never
] ? LogEvent : Shape extends EventShape ? LogEvent & Shape : never;
type Position = "start" | "end" | bigint | number | Date | {
    readonly after: bigint;
} | {
    readonly cursor: string;
};
type IdInput = bigint | string | {
    readonly id: bigint | string;
};
interface TemporalTime {
    readonly epochNanoseconds: bigint;
}
type TimeInput = Date | TemporalTime | bigint | string;
type PositionInput = Position | TemporalTime | (string & {}) | {
    readonly after: IdInput;
};
type CursorStart = Exclude<PositionInput, {
    cursor: string;
}>;
type Consistency = "local" | "linearizable";
interface ConsistencyOptions {
    consistency?: Consistency | undefined;
}
interface ReadOptions extends ConsistencyOptions {
    match?: EventQuery | undefined;
    from?: PositionInput | {
        readonly before: IdInput;
    } | undefined;
    to?: TimeInput | undefined;
    since?: TimeInput | undefined;
    until?: TimeInput | undefined;
    reverse?: boolean | undefined;
    limit?: number | undefined;
    follow?: boolean | undefined;
    signal?: AbortSignalLike | undefined;
}
interface EventReader<Event = LogEvent> extends AsyncIterable<Event> {
    [Symbol.asyncIterator](): AsyncIterableIterator<Event>;
    batches(): AsyncIterableIterator<Event[]>;
    toArray(): Promise<Event[]>;
    readonly mayBeTorn?: boolean;
    close(): Promise<void>;
}
interface DisposableReader<Event = LogEvent> extends EventReader<Event> {
    [Symbol.asyncDispose](): Promise<void>;
}
interface SeekOptions extends ConsistencyOptions {
    nearest?: "next" | "previous" | "closest" | undefined;
    match?: EventQuery | undefined;
}
export { LogEvent as L, EventAttributes as a, onAbort as o, unlessAborted as u };
export type { AbortSignalLike as A, Bytes as B, Consistency as C, DisposableReader as D, EventQuery as E, IdInput as I, Occurrence as O, Position as P, ReadTopics as R, SeekOptions as S, TemporalTime as T, EventQueryItem as b, TopicSelector as c, TimeInput as d, PositionInput as e, RuntimeAbortSignal as f, ReadOptions as g, EventShape as h, EventReader as i, EventOf as j, CursorStart as k, ConsistencyOptions as l, DeadLetterOrigin as m, Redaction as n, EventContent as p, EventJson as q, EventObject as r };
