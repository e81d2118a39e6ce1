import { StandardSchemaV1 } from "@standard-schema/spec";
export { StandardSchemaV1, StandardTypedV1 } from "@standard-schema/spec";
import { LogEvent, AppendOptions, NewEvent, WithUnless, ScheduleEntry, AllowedTypes, Payload, AppendEntry, AppendAllOptions, ScheduleOptions, Delivery, BasicLogApi, Redaction, EventOf, TypedLog, Receipt, TopicSelector, ScheduledOptions, WaitingEvent, EventShape, AnyQuery, ReadTopics, ReadOptions, KnownQuery, DisposableReader, Matching, PositionInput, SeekOptions, CursorApi, CursorReadOptions, ConsumerApi, RunOptions } from "@goethe/core";
declare class SchemaError extends Error {
    readonly name = "SchemaError";
    readonly issues: readonly StandardSchemaV1.Issue[];
    constructor(subject: string, issues: readonly StandardSchemaV1.Issue[]);
}
declare class NewerVersionError extends SchemaError {
    readonly type: string;
    readonly newerVersion: number;
    constructor(subject: string, type: string, newerVersion: number, presentVersion: number);
}
type Upcast = (data: any, event: LogEvent) => unknown;
interface VersionedSchema<Schema extends StandardSchemaV1 = StandardSchemaV1> {
    readonly schema: Schema;
    readonly upcasts: readonly Upcast[];
}
interface TaggedSchema<Schema extends StandardSchemaV1 = StandardSchemaV1> {
    readonly schema: Schema;
    readonly tags: (data: never) => readonly string[];
    readonly upcasts?: readonly Upcast[] | undefined;
}
interface SchemaWithOutput<Schema extends StandardSchemaV1 = StandardSchemaV1> {
    readonly schema: Schema;
    readonly output: StandardSchemaV1;
    readonly upcasts?: readonly Upcast[] | undefined;
}
interface PlainSchema {
    readonly schema: StandardSchemaV1;
    readonly tags?: never;
    readonly upcasts?: never;
    readonly output?: never;
}
type SchemaDefinition = StandardSchemaV1 | PlainSchema | VersionedSchema | TaggedSchema | SchemaWithOutput;
type EventSchemas = Readonly<Record<string, SchemaDefinition>>;
type WithTypedTags<Bare> = {
    readonly [Type in keyof Bare]: Bare[Type] extends {
        readonly "~standard": unknown;
    } ? {
        readonly schema?: Bare[Type];
        tags?(data: OutputOf<Bare[Type]>): readonly string[];
        readonly output?: SchemaOf<OutputOf<Bare[Type]>>;
    } : unknown;
};
type SchemaOf<Output> = {
    readonly "~standard": {
        readonly types?: {
            readonly output: Output;
        } | undefined;
    };
};
type StandardOf<Definition> = Definition extends {
    readonly "~standard": infer Standard;
} ? Standard : Definition extends {
    readonly schema: {
        readonly "~standard": infer Standard;
    };
} ? Standard : unknown;
type DataOf<Standard, Side extends "input" | "output"> = Standard extends {
    readonly types?: Readonly<Record<Side, infer Data>> | undefined;
} ? Data : unknown;
type InputOf<Definition> = DataOf<StandardOf<Definition>, "input">;
type OutputOf<Definition> = DataOf<StandardOf<Definition>, "output">;
type ReadOutputOf<Definition> = OutputOf<Definition extends {
    readonly prepared: infer Prepared;
} ? Prepared : Definition>;
type CheckedNewEvent<Schemas extends EventSchemas> = NewEvents<Schemas>[keyof Schemas & string];
type NewEvents<Schemas extends EventSchemas> = {
    [Type in keyof Schemas & string]: {
        readonly type: Type;
        readonly data: InputOf<Schemas[Type]>;
        readonly tags?: NewEvent["tags"];
        readonly metadata?: NewEvent["metadata"];
    };
};
type CheckedShape<Schemas extends EventSchemas> = {
    [Type in keyof Schemas & string]: {
        readonly type: Type;
        readonly data: ReadOutputOf<Schemas[Type]>;
    };
}[keyof Schemas & string];
type StrictShape<Schemas extends EventSchemas> = (CheckedShape<Schemas> & {
    readonly redacted: undefined;
}) | {
    readonly type: (keyof Schemas & string) | undefined;
    readonly data: undefined;
    readonly redacted: Redaction;
};
interface SchemaOptions<Strict extends boolean = boolean> {
    readonly strict?: Strict | undefined;
    readonly exact?: boolean | undefined;
    readonly requireVersion?: boolean | undefined;
}
type Payloads<Schemas extends EventSchemas> = CheckedNewEvent<Schemas> | readonly CheckedNewEvent<Schemas>[];
type StoredEvent<Schemas extends EventSchemas, Strict extends boolean> = Strict extends true ? LogEvent & StrictShape<Schemas> : EventOf<CheckedShape<Schemas>>;
type IsClosed<Schemas, Strict> = Strict extends true ? true : [
    Extract<Schemas[keyof Schemas], {
        readonly tags: unknown;
    }>
] extends [
    never
] ? false : true;
type QueryType<Schemas, Strict> = IsClosed<Schemas, Strict> extends true ? keyof Schemas & string : string;
type WithMatch<Options, Match> = Omit<NonNullable<Options>, "match"> & {
    readonly match?: Match | undefined;
};
type WithConditions<Options, Type extends string, Event> = WithUnless<Omit<Options, "schedule">, Type> & {
    readonly schedule?: readonly WithUnless<ScheduleEntry<Event>, Type>[] | undefined;
};
type KnownConditions<Given, Plain, Schemas extends EventSchemas, Strict> = [
    Given
] extends [
    never
] ? Given : WithConditions<Plain, AllowedTypes<MatchOf<Given | ScheduledBy<Given>>, QueryType<Schemas, Strict>>, ScheduleEntry extends ScheduledBy<Given> ? Payload | NewEvent : NewEvents<Schemas>[keyof Schemas & string]>;
type MatchOf<Options> = Options extends {
    readonly unless?: {
        readonly match?: infer Match;
    } | undefined;
} ? Match : never;
type ScheduledBy<Options> = Options extends unknown ? Extract<Options["schedule" & keyof Options], readonly unknown[]>[number] : never;
type CheckedEntry<Schemas extends EventSchemas> = Omit<AppendEntry, "payloads"> & {
    payloads: Payloads<Schemas>;
};
type CheckedDelivery<Event> = Omit<Delivery, "event"> & {
    readonly event: Event;
};
type CheckedCursor<Cursor extends CursorApi, Event> = Omit<Cursor, "read"> & {
    read(options?: CursorReadOptions): DisposableReader<Event>;
};
type CheckedConsumer<Consumer extends ConsumerApi, Event> = Omit<Consumer, typeof Symbol.asyncIterator | "run"> & {
    [Symbol.asyncIterator](): AsyncIterableIterator<CheckedDelivery<Event>>;
    run(handler: (event: Event, delivery: CheckedDelivery<Event>) => unknown, options?: RunOptions): Promise<void>;
};
type AppendMethod = "append" | "appendAll" | "schedule";
interface CheckedAppends<Schemas extends EventSchemas, Strict extends boolean, Results extends Record<AppendMethod, unknown>> {
    append<const Options extends AppendOptions = AppendOptions>(topic: string, events: Payloads<Schemas>, options?: KnownConditions<Options, AppendOptions, Schemas, Strict>): Promise<Results["append"]>;
    appendAll<const Entry extends AppendEntry = AppendEntry>(entries: readonly KnownConditions<Entry, CheckedEntry<Schemas>, Schemas, Strict>[], options?: AppendAllOptions): Promise<Results["appendAll"]>;
    schedule<const Options extends ScheduleOptions = ScheduleOptions>(topic: string, event: CheckedNewEvent<Schemas>, options: [
        Options
    ] extends [
        never
    ] ? Options : WithUnless<ScheduleOptions, AllowedTypes<MatchOf<Options>, keyof Schemas & string>>): Promise<Results["schedule"]>;
}
interface CheckedMethods<Log extends BasicLogApi, Schemas extends EventSchemas, Strict extends boolean = false, Event = StoredEvent<Schemas, Strict>> extends TypedLog<keyof Schemas & string, Event, NewEvents<Schemas>[keyof Schemas & string], IsClosed<Schemas, Strict>>, CheckedAppends<Schemas, Strict, {
    append: Receipt;
    appendAll: Receipt[];
    schedule: void;
}> {
    scheduled(topics: TopicSelector, options?: ScheduledOptions): Promise<(WaitingEvent & CheckedShape<Schemas>)[]>;
    read<Shape extends EventShape = Strict extends true ? never : CheckedShape<Schemas>, const Match extends AnyQuery = AnyQuery>(topics: ReadTopics, options?: WithMatch<ReadOptions, KnownQuery<Match, QueryType<Schemas, Strict>>>): DisposableReader<Matching<Strict extends true ? Event & EventOf<Shape> : EventOf<Shape>, Match, keyof Schemas>>;
    seek<const Match extends AnyQuery = AnyQuery>(topics: ReadTopics, position: PositionInput, options?: WithMatch<SeekOptions, KnownQuery<Match, QueryType<Schemas, Strict>>>): Promise<Matching<Event, Match, keyof Schemas> | undefined>;
    cursor<const Match extends AnyQuery = AnyQuery>(topics: ReadTopics, consumer: string, options?: WithMatch<Parameters<Log["cursor"]>[2], KnownQuery<Match, QueryType<Schemas, Strict>>>): CheckedCursor<ReturnType<Log["cursor"]>, Matching<Event, Match, keyof Schemas>>;
    consumer<const Match extends AnyQuery = AnyQuery>(topics: ReadTopics, consumer: string, options?: WithMatch<Parameters<Log["consumer"]>[2], KnownQuery<Match, QueryType<Schemas, Strict>>>): CheckedConsumer<ReturnType<Log["consumer"]>, Matching<Event, Match, keyof Schemas>>;
}
type ResultOf<Method> = Method extends (...args: any[]) => Promise<infer Result> ? Result : never;
type CheckedTransaction<Original, Schemas extends EventSchemas, Strict extends boolean = false> = Omit<Original, AppendMethod> & CheckedAppends<Schemas, Strict, {
    [Name in AppendMethod]: ResultOf<Original[Name & keyof Original]>;
}>;
type CheckedWithin<Log, Schemas extends EventSchemas, Strict extends boolean> = Log extends {
    within(...given: infer Given): infer Original;
} ? {
    within(...given: Given): CheckedTransaction<Original, Schemas, Strict>;
} : unknown;
type SchemaLog<Log extends BasicLogApi, Schemas extends EventSchemas, Strict extends boolean = false> = Omit<Log, keyof CheckedMethods<Log, Schemas> | "within"> & CheckedMethods<Log, Schemas, Strict> & CheckedWithin<Log, Schemas, Strict>;
declare function withSchemas<Log extends BasicLogApi, const Schemas extends EventSchemas, Strict extends boolean = false, Bare = unknown>(log: Log, definitions: Schemas & WithTypedTags<Bare>, { strict, exact, requireVersion }?: SchemaOptions<Strict>): SchemaLog<Log, Schemas, Strict>;
interface Versions<Schema extends AnySchema> {
    readonly schema: Schema;
    readonly upcasts: VersionedSchema["upcasts"];
    readonly earlier: readonly StandardSchemaV1[];
    readonly next: <Next extends AnySchema>(schema: Next, upcast: (data: OutputOf<Schema>, event: LogEvent) => NoInfer<OutputOf<Next>>) => Versions<Next>;
    readonly prepare: <Next extends AnySchema>(schema: Next, upcast: (data: OutputOf<Schema>, event: LogEvent) => NoInfer<OutputOf<Next>>, options?: {
        readonly output?: SchemaOf<NoInfer<OutputOf<Next>>> | undefined;
        readonly tags?: ((data: NoInfer<OutputOf<Next>>) => readonly string[]) | undefined;
    }) => PreparedVersions<Schema, Next>;
}
interface PreparedVersions<Written extends AnySchema, Read extends AnySchema> {
    readonly schema: Written;
    readonly upcasts: VersionedSchema["upcasts"];
    readonly earlier: readonly StandardSchemaV1[];
    readonly prepared: {
        readonly schema: Read;
        readonly upcast: Upcast;
        readonly output?: AnySchema | undefined;
        readonly tags?: ((data: never) => readonly string[]) | undefined;
    };
}
type AnySchema = {
    readonly "~standard": unknown;
};
declare function versions<Schema extends AnySchema>(first: Schema): Versions<Schema>;
export { NewerVersionError, SchemaError, versions, withSchemas };
export type { CheckedAppends, CheckedDelivery, CheckedMethods, CheckedNewEvent, CheckedShape, CheckedTransaction, EventSchemas, PlainSchema, PreparedVersions, SchemaLog, SchemaOptions, SchemaWithOutput, StrictShape, TaggedSchema, Upcast, VersionedSchema, Versions };
