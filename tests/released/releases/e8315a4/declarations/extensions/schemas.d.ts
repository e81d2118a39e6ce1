import { StandardSchemaV1 } from "@standard-schema/spec";
import { LogEvent, Delivery, NewEvent, EventLogApi, EventOf, AppendOptions, Receipt, AppendEntry, AppendAllOptions, EventShape, TopicSelector, ReadOptions, EventReader, Position, SeekOptions, CursorApi, CursorReadOptions, ConsumerApi, RunOptions } from "@goethe/core";
declare class SchemaError extends Error {
    readonly name = "SchemaError";
    readonly issues: readonly StandardSchemaV1.Issue[];
    constructor(subject: string, issues: readonly StandardSchemaV1.Issue[]);
}
type Upcast = (data: any, event: LogEvent) => unknown;
interface VersionedSchema<Schema extends StandardSchemaV1 = StandardSchemaV1> {
    readonly schema: Schema;
    readonly upcasts: readonly Upcast[];
}
type EventSchemas = Readonly<Record<string, StandardSchemaV1 | VersionedSchema>>;
type SchemaOf<Definition> = Definition extends VersionedSchema<infer Schema> ? Schema : Definition;
type InputOf<Definition> = StandardSchemaV1.InferInput<SchemaOf<Definition> & StandardSchemaV1>;
type OutputOf<Definition> = StandardSchemaV1.InferOutput<SchemaOf<Definition> & StandardSchemaV1>;
type CheckedNewEvent<Schemas extends EventSchemas> = {
    [Type in keyof Schemas & string]: Pick<NewEvent, "tags" | "metadata"> & {
        readonly type: Type;
        readonly data: InputOf<Schemas[Type]>;
    };
}[keyof Schemas & string];
type CheckedShape<Schemas extends EventSchemas> = {
    [Type in keyof Schemas & string]: {
        readonly type: Type;
        readonly data: OutputOf<Schemas[Type]>;
    };
}[keyof Schemas & string];
type Payloads<Schemas extends EventSchemas> = CheckedNewEvent<Schemas> | readonly CheckedNewEvent<Schemas>[];
type CheckedDelivery<Event> = Omit<Delivery, "event"> & {
    readonly event: Event;
};
type CheckedCursor<Cursor extends CursorApi, Event> = Omit<Cursor, "read"> & {
    read(options?: CursorReadOptions): EventReader<Event>;
};
type CheckedConsumer<Consumer extends ConsumerApi, Event> = Omit<Consumer, typeof Symbol.asyncIterator | "run"> & {
    [Symbol.asyncIterator](): AsyncIterableIterator<CheckedDelivery<Event>>;
    run(handler: (event: Event, delivery: CheckedDelivery<Event>) => unknown, options?: RunOptions): Promise<void>;
};
interface CheckedMethods<Log extends EventLogApi, Schemas extends EventSchemas, Event = EventOf<CheckedShape<Schemas>>> {
    append(topic: string, events: Payloads<Schemas>, options?: AppendOptions): Promise<Receipt>;
    appendAll(entries: readonly (Omit<AppendEntry, "payloads"> & {
        payloads: Payloads<Schemas>;
    })[], options?: AppendAllOptions): Promise<Receipt[]>;
    read<Shape extends EventShape = CheckedShape<Schemas>>(topics: TopicSelector, options?: ReadOptions): EventReader<EventOf<Shape>>;
    seek(topic: string, position: Position, options?: SeekOptions): Promise<Event | undefined>;
    cursor(...args: Parameters<Log["cursor"]>): CheckedCursor<ReturnType<Log["cursor"]>, Event>;
    consumer(...args: Parameters<Log["consumer"]>): CheckedConsumer<ReturnType<Log["consumer"]>, Event>;
}
type SchemaLog<Log extends EventLogApi, Schemas extends EventSchemas> = Omit<Log, keyof CheckedMethods<Log, Schemas>> & CheckedMethods<Log, Schemas>;
declare function withSchemas<Log extends EventLogApi, const Schemas extends EventSchemas>(log: Log, definitions: Schemas): SchemaLog<Log, Schemas>;
export { SchemaError, withSchemas };
export type { CheckedDelivery, CheckedNewEvent, CheckedShape, EventSchemas, SchemaLog, Upcast, VersionedSchema };
