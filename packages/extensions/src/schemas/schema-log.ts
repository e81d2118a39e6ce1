import type {
  AppendAllOptions,
  AppendEntry,
  AppendOptions,
  ConsumerApi,
  CursorApi,
  CursorReadOptions,
  Delivery,
  BasicLogApi,
  EventOf,
  EventReader,
  EventShape,
  LogEvent,
  NewEvent,
  Position,
  ReadOptions,
  Receipt,
  Redaction,
  RunOptions,
  SeekOptions,
  ReadTopics,
} from '@goethe/core'
import type { StandardSchemaV1 } from '@standard-schema/spec'
import type { VersionedSchema } from './event-schema.js'

/** The schemas of an application's events, by their types. */
export type EventSchemas = Readonly<Record<string, StandardSchemaV1 | VersionedSchema>>

type SchemaOf<Definition> = Definition extends VersionedSchema<infer Schema> ? Schema : Definition
type InputOf<Definition> = StandardSchemaV1.InferInput<SchemaOf<Definition> & StandardSchemaV1>
type OutputOf<Definition> = StandardSchemaV1.InferOutput<SchemaOf<Definition> & StandardSchemaV1>

/** An event to append: its data is the input of the schema of its type. */
export type CheckedNewEvent<Schemas extends EventSchemas> = {
  [Type in keyof Schemas & string]: Pick<NewEvent, 'tags' | 'metadata'> & {
    readonly type: Type
    readonly data: InputOf<Schemas[Type]>
  }
}[keyof Schemas & string]

/** The type and data of a stored event: its data is the output of the schema of its type. */
export type CheckedShape<Schemas extends EventSchemas> = {
  [Type in keyof Schemas & string]: {
    readonly type: Type
    readonly data: OutputOf<Schemas[Type]>
  }
}[keyof Schemas & string]

/** A checked event with its data, or a redacted or lost one. `redacted` tells them apart. */
export type StrictShape<Schemas extends EventSchemas> =
  | (CheckedShape<Schemas> & { readonly redacted: undefined })
  | {
      /** A lost event has no type. */
      readonly type: (keyof Schemas & string) | undefined
      readonly data: undefined
      readonly redacted: Redaction
    }

/** Options of `withSchemas`. */
export interface SchemaOptions<Strict extends boolean = boolean> {
  /**
   * Redacted and lost events never have data, and the types make a program check `event.redacted`
   * before it uses `data`. Default: false.
   */
  readonly strict?: Strict | undefined
}

type Payloads<Schemas extends EventSchemas> =
  | CheckedNewEvent<Schemas>
  | readonly CheckedNewEvent<Schemas>[]

/** A delivery whose event is checked. */
export type CheckedDelivery<Event> = Omit<Delivery, 'event'> & { readonly event: Event }

type CheckedCursor<Cursor extends CursorApi, Event> = Omit<Cursor, 'read'> & {
  read(options?: CursorReadOptions): EventReader<Event>
}

type CheckedConsumer<Consumer extends ConsumerApi, Event> = Omit<
  Consumer,
  typeof Symbol.asyncIterator | 'run'
> & {
  [Symbol.asyncIterator](): AsyncIterableIterator<CheckedDelivery<Event>>
  run(
    handler: (event: Event, delivery: CheckedDelivery<Event>) => unknown,
    options?: RunOptions,
  ): Promise<void>
}

/** The methods of a log that append or return events, with checks. */
export interface CheckedMethods<
  Log extends BasicLogApi,
  Schemas extends EventSchemas,
  Strict extends boolean = false,
  Event = Strict extends true ? LogEvent & StrictShape<Schemas> : EventOf<CheckedShape<Schemas>>,
> {
  /** As `append` of the log, but rejects with ArgumentError if an event does not match its schema. */
  append(topic: string, events: Payloads<Schemas>, options?: AppendOptions): Promise<Receipt>
  /** As `appendAll` of the log, but rejects as `append` does. */
  appendAll(
    entries: readonly (Omit<AppendEntry, 'payloads'> & { payloads: Payloads<Schemas> })[],
    options?: AppendAllOptions,
  ): Promise<Receipt[]>
  /**
   * As `read` of the log. `data` of an event is the output of its schema, and throws SchemaError if
   * the stored data does not match. Events whose type has no schema come as they are.
   */
  read<Shape extends EventShape = CheckedShape<Schemas>>(
    topics: ReadTopics,
    options?: ReadOptions,
  ): EventReader<Strict extends true ? Event : EventOf<Shape>>
  /** As `seek` of the log, with a checked event. */
  seek(topic: string, position: Position, options?: SeekOptions): Promise<Event | undefined>
  /** As `cursor` of the log, with checked events. */
  cursor(...args: Parameters<Log['cursor']>): CheckedCursor<ReturnType<Log['cursor']>, Event>
  /** As `consumer` of the log, with checked events. */
  consumer(
    ...args: Parameters<Log['consumer']>
  ): CheckedConsumer<ReturnType<Log['consumer']>, Event>
}

/** A log whose events are checked, with all other methods of the log. */
export type SchemaLog<
  Log extends BasicLogApi,
  Schemas extends EventSchemas,
  Strict extends boolean = false,
> = Omit<Log, keyof CheckedMethods<Log, Schemas>> & CheckedMethods<Log, Schemas, Strict>
