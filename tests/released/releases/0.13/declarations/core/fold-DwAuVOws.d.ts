import { r as Receipt, s as TrimResult, o as Retention, D as Delivery, R as RunOptions, c as CloseConsumerOptions, B as BasicLogApi, t as DeleteTopicOptions, h as Payload, N as NewEvent, u as ConflictingEvents, S as ScheduleEntry, U as UnscheduleEntry } from "./api-BDzZlhjq.js";
import { L as LogEvent, f as RuntimeAbortSignal, R as ReadTopics, g as ReadOptions, A as AbortSignalLike, E as EventQuery, h as EventShape, i as EventReader, j as EventOf } from "./read-api-CKI4iON8.js";
import { S as Span, P as Point } from "./warn-DkIV1QTV.js";
import { C as Clock } from "./clock-CQl-z6gy.js";
type SharedEventMap = {
    append: (receipt: Receipt) => void;
    trim: (trimmed: TrimResult & {
        topic: string;
    }) => void;
    delete: (topic: string) => void;
    deadLetter: (dead: {
        event: LogEvent;
        consumer: string;
        deadLetter: string;
        attempts: number;
        error: string | undefined;
    }) => void;
    consumerNarrowed: (narrowed: {
        topic: string;
        consumer: string;
        after: bigint;
    }) => void;
    close: () => void;
};
type LogEventName = keyof SharedEventMap | "commit" | "clock" | "retentionHeld" | "consumerFull" | "error";
interface EventListeners<Name, Listener> {
    on(event: Name, listener: Listener): this;
    once(event: Name, listener: Listener): this;
    off(event: Name, listener: Listener): this;
    addListener(event: Name, listener: Listener): this;
    removeListener(event: Name, listener: Listener): this;
    prependListener(event: Name, listener: Listener): this;
    prependOnceListener(event: Name, listener: Listener): this;
    removeAllListeners(event?: Name): this;
    listenerCount(event: Name): number;
    listeners(event: Name): Listener[];
    rawListeners(event: Name): Listener[];
}
interface Lineage {
    readonly lastId: bigint;
    readonly length: number;
    readonly untoldThroughId?: bigint | undefined;
    spanOf(number: number): Promise<Span | undefined>;
}
declare function lineageOf(spans: readonly Span[], lastId: bigint): Lineage;
declare function endPoint(last: Span | undefined, lastId: bigint): Point;
declare function hasOnlyEdits({ firstId, changes, edits }: Span): boolean;
declare function beforeEdits(lineage: Lineage, keptName?: string): Promise<Lineage>;
declare function eventPoint(lineage: Lineage, id: bigint): Promise<Point>;
declare function isUntold({ untoldThroughId }: Lineage, span: Span | undefined, id: bigint): boolean;
declare function mayReach(lineage: Lineage, point: Point): Promise<boolean>;
declare function includes(lineage: Lineage, point: Point): Promise<boolean | undefined>;
declare function reachesLoss(lineage: Lineage, id: bigint): Promise<boolean>;
interface ProducerResult {
    producerSequence: number;
    firstId: bigint;
    firstSequence: number;
    count: number;
}
declare class ProducerResults {
    #private;
    static readonly none: ProducerResults;
    constructor(bytes?: Uint8Array);
    get count(): number;
    get last(): ProducerResult | undefined;
    find(producerSequence: number, dropped?: number): ProducerResult | undefined;
    all(): ProducerResult[];
    with(more: readonly ProducerResult[]): Uint8Array;
}
interface TopicRecord {
    createdId: bigint;
    retention: Retention | null;
    trimmed: Readonly<Trimmed>;
}
interface Trimmed {
    id: bigint;
    sequence: number;
    bytes: number;
}
interface BatchWorker<Event = LogEvent> {
    run(handler: (event: Event, delivery: Delivery) => unknown, options?: RunOptions): Promise<void>;
    close(options?: CloseConsumerOptions): Promise<void>;
}
type BatchHandler<Event = LogEvent> = {
    handle(events: Event[], batch: Batch<Event>): unknown;
}["handle"];
interface Batch<Event = LogEvent> {
    readonly signal: RuntimeAbortSignal;
    readonly deliveries: readonly (Omit<Delivery, "event"> & {
        readonly event: Event;
    })[];
}
interface BatchOptions<Event = LogEvent> {
    size?: number | undefined;
    waitMs?: number | undefined;
    concurrency?: number | undefined;
    handlerTimeoutMs?: number | undefined;
    onError?: RunOptions["onError"];
    onBatchError?: ((error: unknown, events: Event[]) => void) | undefined;
}
declare function runBatches<Event = LogEvent>(worker: BatchWorker<Event>, handler: BatchHandler<Event>, options?: BatchOptions<Event>): Promise<void>;
type ExpiryLog = Pick<BasicLogApi, "topics" | "describe" | "trim"> & {
    deleteTopic(topic: string, options: DeleteTopicOptions): Promise<void>;
    read(topics: ReadTopics, options?: ReadOptions): AsyncIterable<Pick<LogEvent, "id" | "topic" | "payload">>;
};
interface ExpireOptions {
    ageMs: number;
    deleteEmpty?: boolean | undefined;
    signal?: AbortSignalLike | undefined;
    clock?: Clock | undefined;
}
interface ExpireResult {
    events: number;
    topics: number;
    held: number;
}
declare function expireTopics(log: ExpiryLog, prefix: string, options: ExpireOptions): Promise<ExpireResult>;
interface TypedLog<Type extends string, Stored, Appended, IsClosed = boolean> {
    readonly "~events"?: {
        readonly type: Type;
        readonly stored: Stored;
        readonly appended: Appended;
        readonly isClosed: IsClosed;
    };
}
type EventsOf<Log> = "~events" extends keyof Log ? NonNullable<Log["~events"]> : {
    type: string;
    stored: LogEvent;
    appended: Payload | NewEvent;
};
type Field<Value, Name extends string> = Value[Name & keyof Value];
type EventTypeOf<Log> = Field<EventsOf<Log>, "type"> extends infer Type extends string ? Type : never;
type NewEventOf<Log, Type extends EventTypeOf<Log> = EventTypeOf<Log>> = OfType<Field<EventsOf<Log>, "appended">, Type>;
type StoredEventOf<Log, Type extends EventTypeOf<Log> = EventTypeOf<Log>> = OfType<Field<EventsOf<Log>, "stored">, Type>;
type Matching<Event, Match, Known = string> = OfType<Event, IfKnown<MatchedTypes<ItemOf<Match>>, Known>>;
type IfKnown<Type, Known> = string extends Type ? string : [
    Type
] extends [
    Known
] ? Type : string;
type QueryOf<Type extends string> = QueryItemOf<Type> | readonly QueryItemOf<Type>[];
interface QueryItemOf<Type extends string> {
    readonly types?: readonly Type[] | undefined;
    readonly tags?: readonly string[] | undefined;
}
type WithUnless<Options, Type extends string> = Omit<Options, "unless"> & {
    readonly unless?: (Omit<ConflictingEvents, "match"> & {
        readonly match?: QueryOf<Type> | undefined;
    }) | undefined;
};
type KnownQuery<Match, Type extends string> = [
    Match
] extends [
    never
] ? Match : QueryOf<AllowedTypes<Match, Type>>;
type AllowedTypes<Match, Type extends string> = string extends NamedTypes<ItemOf<Match>> ? string : Type;
type AnyQuery = EventQuery | undefined;
type ItemOf<Match> = Match extends readonly (infer Item)[] ? Item : Match;
type NamedTypes<Item> = Item extends unknown ? Extract<Field<Item, "types">, readonly unknown[]>[number] : never;
type MatchedTypes<Item> = Item extends {
    readonly types: readonly (infer Type)[];
} ? Type : string;
type OfType<Event, Type> = string extends Type ? Event : Event extends {
    readonly type: infer Own;
} ? [
    Own & Type
] extends [
    never
] ? never : Event : Event;
type FoldLog = {
    read<Shape extends EventShape = never>(topics: ReadTopics, options?: ReadOptions): EventReader<EventOf<Shape>>;
} & Partial<Pick<BasicLogApi, "history">>;
type DecisionLog = FoldLog & Pick<BasicLogApi, "append"> & Partial<Pick<BasicLogApi, "appendAll">>;
interface Snapshot<State> {
    state: State;
    position: string;
}
interface FoldResult<State> extends Snapshot<State> {
    snapshotDropped?: "eventsGone" | "unconfirmed";
}
interface FoldOptions<State, Event = LogEvent, Match = EventQuery> {
    match?: Match | undefined;
    in?: ReadTopics | undefined;
    initial(): State;
    evolve(state: State, event: Event): State;
    cache?: string | undefined;
    snapshot?: Readonly<Snapshot<State>> | undefined;
    attemptsMax?: number | undefined;
    signal?: AbortSignalLike | undefined;
    clock?: Clock | undefined;
}
interface DecideOptions<State, Event = LogEvent, Match = EventQuery> extends FoldOptions<State, Event, Match> {
    timeoutMs?: number | undefined;
    idempotencyKey?: string | undefined;
}
type Decision<Event = Payload | NewEvent, Type extends string = string> = Event | readonly Event[] | DecidedWrite<Event, Type>;
interface DecidedWrite<Event = Payload | NewEvent, Type extends string = string> {
    readonly events: readonly Event[];
    readonly others?: readonly {
        readonly topic: string;
        readonly events: readonly Event[];
    }[] | undefined;
    readonly schedule?: readonly WithUnless<ScheduleEntry<Event>, Type>[] | undefined;
    readonly unschedule?: readonly UnscheduleEntry[] | undefined;
}
interface DecideResult<State, Event = Payload | NewEvent> {
    state: State;
    events: readonly Event[];
    receipt: Receipt | undefined;
    attempts: number;
    repeated?: boolean;
    otherReceipts?: Receipt[];
    position?: string;
    snapshotDropped?: "eventsGone" | "unconfirmed";
}
type UnlessWidened<Log, State, Returned, Callback> = [
    Returned
] extends [
    never
] ? (state: State) => Returned : string extends EventTypeOf<Log> ? Callback : string extends TypesIn<Awaited<Returned>> ? "The 'type' of an event is only a string. Add 'as const' to it, or declare the event as NewEventOf<typeof log>" : Callback;
type TypesIn<Value> = Value extends readonly (infer Item)[] ? TypesIn<Item> : Value extends {
    readonly type: infer Type;
} ? Type : Value extends object ? TypesIn<Value[keyof Value & ("events" | "others" | "schedule" | "event")]> : never;
type Callback<State, Decided = Decision> = (state: State) => Decided | PromiseLike<Decided>;
type CallbackOn<Log, State> = Log extends unknown ? Callback<State, Decision<NewEventOf<Log>, EventTypeOf<Log>>> : never;
declare function decide<Log extends DecisionLog, State, const Match extends AnyQuery = undefined>(log: Log, topic: string, options: DecideOptions<State, Matching<StoredEventOf<Log>, Match>, KnownQuery<Match, EventTypeOf<Log>>> & ({
    cache: string;
} | {
    snapshot: unknown;
}), callback: CallbackOn<Log, State>): Promise<DecideResult<State, NewEventOf<Log>> & {
    position: string;
}>;
declare function decide<Log extends DecisionLog, State, const Match extends AnyQuery = undefined>(log: Log, topic: string, options: DecideOptions<State, Matching<StoredEventOf<Log>, Match>, KnownQuery<Match, EventTypeOf<Log>>>, callback: CallbackOn<Log, State>): Promise<DecideResult<State, NewEventOf<Log>>>;
declare function decide(log: never, topic: never, options: never, callback: never): never;
declare function decide<Log extends DecisionLog, State, const Match extends AnyQuery = undefined, Returned = unknown>(log: Log, topic: string, options: DecideOptions<State, Matching<StoredEventOf<Log>, Match>, KnownQuery<Match, EventTypeOf<Log>>>, callback: UnlessWidened<Log, State, Returned, CallbackOn<Log, State>>): Promise<DecideResult<State, NewEventOf<Log>>>;
declare function fold<Log extends FoldLog, State, const Match extends AnyQuery = undefined>(log: Log, topic: string, options: FoldOptions<State, Matching<StoredEventOf<Log>, Match>, KnownQuery<Match, EventTypeOf<Log>>>): Promise<FoldResult<State>>;
export { ProducerResults as P, beforeEdits as b, eventPoint as c, decide as d, endPoint as e, expireTopics as f, fold as g, hasOnlyEdits as h, includes as i, isUntold as j, runBatches as k, lineageOf as l, mayReach as m, reachesLoss as r };
export type { AllowedTypes as A, Batch as B, FoldOptions as C, DecideOptions as D, EventListeners as E, FoldLog as F, FoldResult as G, Snapshot as H, StoredEventOf as I, TypedLog as J, KnownQuery as K, Lineage as L, Matching as M, NewEventOf as N, QueryItemOf as Q, SharedEventMap as S, TopicRecord as T, WithUnless as W, LogEventName as a, AnyQuery as n, BatchHandler as o, BatchOptions as p, BatchWorker as q, DecideResult as s, DecidedWrite as t, Decision as u, DecisionLog as v, EventTypeOf as w, ExpireOptions as x, ExpireResult as y, ExpiryLog as z };
