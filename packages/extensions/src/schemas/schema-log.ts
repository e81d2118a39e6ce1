import type {
  AllowedTypes,
  AnyQuery,
  AppendAllOptions,
  AppendEntry,
  AppendOptions,
  BasicLogApi,
  ConsumerApi,
  CursorApi,
  CursorReadOptions,
  Delivery,
  EventOf,
  DisposableReader,
  EventShape,
  KnownQuery,
  LogEvent,
  Matching,
  NewEvent,
  Payload,
  PositionInput,
  ReadOptions,
  ReadTopics,
  Receipt,
  Redaction,
  RunOptions,
  ScheduleEntry,
  ScheduleOptions,
  ScheduledOptions,
  SeekOptions,
  TopicSelector,
  TypedLog,
  WaitingEvent,
  WithUnless,
} from '@goethe/core'
import type { SchemaDefinition } from './event-schema.js'

/** The schemas of an application's events, by their types. */
export type EventSchemas = Readonly<Record<string, SchemaDefinition>>

/**
 * Gives each function `tags` the type of its data. The compiler infers `Bare`, the schemas alone, before it
 * looks at these functions.
 */
export type WithTypedTags<Bare> = {
  readonly [Type in keyof Bare]: Bare[Type] extends { readonly '~standard': unknown }
    ? {
        readonly schema?: Bare[Type]
        tags?(data: OutputOf<Bare[Type]>): readonly string[]
        readonly output?: SchemaOf<OutputOf<Bare[Type]>>
      }
    : unknown
}

export type SchemaOf<Output> = {
  readonly '~standard': { readonly types?: { readonly output: Output } | undefined }
}

// These look at `types` alone. TypeScript 5 gives up on comparing a whole schema of arktype.
type StandardOf<Definition> = Definition extends { readonly '~standard': infer Standard }
  ? Standard
  : Definition extends { readonly schema: { readonly '~standard': infer Standard } }
    ? Standard
    : unknown
type DataOf<Standard, Side extends 'input' | 'output'> = Standard extends {
  readonly types?: Readonly<Record<Side, infer Data>> | undefined
}
  ? Data
  : unknown
type InputOf<Definition> = DataOf<StandardOf<Definition>, 'input'>
export type OutputOf<Definition> = DataOf<StandardOf<Definition>, 'output'>

/** The data that readers get. After `prepare`, it has a later version than the data of appends. */
type ReadOutputOf<Definition> = OutputOf<
  Definition extends { readonly prepared: infer Prepared } ? Prepared : Definition
>

/** An event to append: its data is the input of the schema of its type. */
export type CheckedNewEvent<Schemas extends EventSchemas> = NewEvents<Schemas>[keyof Schemas &
  string]

// The compiler prints an alias with all schemas. So types that its messages show use this table directly.
type NewEvents<Schemas extends EventSchemas> = {
  [Type in keyof Schemas & string]: {
    readonly type: Type
    readonly data: InputOf<Schemas[Type]>
    readonly tags?: NewEvent['tags']
    readonly metadata?: NewEvent['metadata']
    readonly time?: NewEvent['time']
    readonly key?: NewEvent['key']
    readonly fingerprint?: NewEvent['fingerprint']
  }
}

/** The type and data of a stored event: its data is the output of the schema of its type. */
export type CheckedShape<Schemas extends EventSchemas> = {
  [Type in keyof Schemas & string]: {
    readonly type: Type
    readonly data: ReadOutputOf<Schemas[Type]>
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
   * before it uses `data`. A query cannot name a type without a schema, even if no event declares `tags`,
   * and a server around this log refuses an event without one of the declared types.
   * Default: false.
   */
  readonly strict?: Strict | undefined
  /**
   * True: an append stores the output of the schema, and readers get it back, with the defaults of new fields. The
   * append rejects with ArgumentError if the event needs an `output` and has none, or if the output has a function or an instance of a class other than Date, Map,
   * Set and Uint8Array. False: an append stores the given data with its defaults, also the fields that the schema
   * strips, and each read runs the schema. Default: true.
   */
  readonly exact?: boolean | undefined
  /**
   * True: a server around this log refuses a caller's event that names no `schemaVersion` in its metadata, if its type
   * has several versions. The program's own appends need none. Default: false, so such an event has version 1.
   */
  readonly requireVersion?: boolean | undefined
  /**
   * The topics in which a server around a `strict` log takes the journals of its clients' workflows, whose types have
   * no schema. Default: `['workflows']`.
   */
  readonly journals?: readonly string[] | undefined
}

type Payloads<Schemas extends EventSchemas> =
  | CheckedNewEvent<Schemas>
  | readonly CheckedNewEvent<Schemas>[]

type StoredEvent<Schemas extends EventSchemas, Strict extends boolean> = Strict extends true
  ? LogEvent & StrictShape<Schemas>
  : EventOf<CheckedShape<Schemas>>

/** Without `tags` and `strict`, a program may also query the events that it appends without a schema. */
type IsClosed<Schemas, Strict> = Strict extends true
  ? true
  : [Extract<Schemas[keyof Schemas], { readonly tags: unknown }>] extends [never]
    ? false
    : true

/** The types that reads and the conditions of appends may name. */
type QueryType<Schemas, Strict> =
  IsClosed<Schemas, Strict> extends true ? keyof Schemas & string : string

/** Options whose query is this one. */
type WithMatch<Options, Match> = Omit<NonNullable<Options>, 'match'> & {
  readonly match?: Match | undefined
}

/** Options of an append, or an entry of `appendAll`, with these types in conditions and these events in `schedule`. */
type WithConditions<Options, Type extends string, Event> = WithUnless<
  Omit<Options, 'schedule'>,
  Type
> & {
  readonly schedule?: readonly WithUnless<ScheduleEntry<Event>, Type>[] | undefined
}

/** As `KnownQuery`, for the options of an append. A value of the type `AppendOptions` passes as it is. */
type KnownConditions<Given, Plain, Schemas extends EventSchemas, Strict> = [Given] extends [never]
  ? Given
  : WithConditions<
      Plain,
      AllowedTypes<MatchOf<Given | ScheduledBy<Given>>, QueryType<Schemas, Strict>>,
      ScheduleEntry extends ScheduledBy<Given>
        ? Payload | NewEvent
        : NewEvents<Schemas>[keyof Schemas & string]
    >

type MatchOf<Options> = Options extends {
  readonly unless?: { readonly match?: infer Match } | undefined
}
  ? Match
  : never

type ScheduledBy<Options> = Options extends unknown
  ? Extract<Options['schedule' & keyof Options], readonly unknown[]>[number]
  : never

type CheckedEntry<Schemas extends EventSchemas> = Omit<AppendEntry, 'payloads'> & {
  payloads: Payloads<Schemas>
}

/** A delivery whose event is checked. */
export type CheckedDelivery<Event> = Omit<Delivery, 'event'> & { readonly event: Event }

type CheckedCursor<Cursor extends CursorApi, Event> = Omit<Cursor, 'read'> & {
  read(options?: CursorReadOptions): DisposableReader<Event>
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

type AppendMethod = 'append' | 'appendAll' | 'schedule'

/** The methods of a log or of its transaction that take new events, with checks. */
export interface CheckedAppends<
  Schemas extends EventSchemas,
  Strict extends boolean,
  Results extends Record<AppendMethod, unknown>,
> {
  /**
   * As `append` of the log, but adds the declared tags, and rejects with ArgumentError if an event does not
   * match its schema.
   */
  append<const Options extends AppendOptions = AppendOptions>(
    topic: string,
    events: Payloads<Schemas>,
    options?: KnownConditions<Options, AppendOptions, Schemas, Strict>,
  ): Promise<Results['append']>
  /** As `appendAll` of the log, with the tags and checks of `append`. */
  appendAll<const Entry extends AppendEntry = AppendEntry>(
    entries: readonly KnownConditions<Entry, CheckedEntry<Schemas>, Schemas, Strict>[],
    options?: AppendAllOptions,
  ): Promise<Results['appendAll']>
  /** As `schedule` of the log, with the tags and checks of `append`. */
  schedule<const Options extends ScheduleOptions = ScheduleOptions>(
    topic: string,
    event: CheckedNewEvent<Schemas>,
    options: [Options] extends [never]
      ? Options
      : WithUnless<ScheduleOptions, AllowedTypes<MatchOf<Options>, keyof Schemas & string>>,
  ): Promise<Results['schedule']>
}

/** The methods of a log that append or return events, with checks. */
export interface CheckedMethods<
  Log extends BasicLogApi,
  Schemas extends EventSchemas,
  Strict extends boolean = false,
  Event = StoredEvent<Schemas, Strict>,
>
  extends
    TypedLog<
      keyof Schemas & string,
      Event,
      NewEvents<Schemas>[keyof Schemas & string],
      IsClosed<Schemas, Strict>
    >,
    CheckedAppends<Schemas, Strict, { append: Receipt; appendAll: Receipt[]; schedule: void }> {
  /** As `scheduled` of the log, with checked events. */
  scheduled(
    topics: TopicSelector,
    options?: ScheduledOptions,
  ): Promise<(WaitingEvent & CheckedShape<Schemas>)[]>
  /**
   * As `read` of the log. `data` of an event is the output of its schema, and throws SchemaError if
   * the stored data does not match. Events whose type has no schema come as they are.
   */
  read<
    Shape extends EventShape = Strict extends true ? never : CheckedShape<Schemas>,
    const Match extends AnyQuery = AnyQuery,
  >(
    topics: ReadTopics,
    options?: WithMatch<ReadOptions, KnownQuery<Match, QueryType<Schemas, Strict>>>,
  ): DisposableReader<
    Matching<Strict extends true ? Event & EventOf<Shape> : EventOf<Shape>, Match, keyof Schemas>
  >
  /** As `seek` of the log, with a checked event. */
  seek<const Match extends AnyQuery = AnyQuery>(
    topics: ReadTopics,
    position: PositionInput,
    options?: WithMatch<SeekOptions, KnownQuery<Match, QueryType<Schemas, Strict>>>,
  ): Promise<Matching<Event, Match, keyof Schemas> | undefined>
  /** As `cursor` of the log, with checked events. */
  cursor<const Match extends AnyQuery = AnyQuery>(
    topics: ReadTopics,
    consumer: string,
    options?: WithMatch<
      Parameters<Log['cursor']>[2],
      KnownQuery<Match, QueryType<Schemas, Strict>>
    >,
  ): CheckedCursor<ReturnType<Log['cursor']>, Matching<Event, Match, keyof Schemas>>
  /**
   * As `consumer` of the log, with checked events. A worker leaves an event of a newer version to workers that can
   * read it: it postpones the event, which uses no attempt, and tells `onWarning`.
   */
  consumer<const Match extends AnyQuery = AnyQuery>(
    topics: ReadTopics,
    consumer: string,
    options?: WithMatch<
      Parameters<Log['consumer']>[2],
      KnownQuery<Match, QueryType<Schemas, Strict>>
    >,
  ): CheckedConsumer<ReturnType<Log['consumer']>, Matching<Event, Match, keyof Schemas>>
}

type ResultOf<Method> = Method extends (...args: any[]) => Promise<infer Result> ? Result : never

/** What `within` of a log returns, with checks. */
export type CheckedTransaction<
  Original,
  Schemas extends EventSchemas,
  Strict extends boolean = false,
> = Omit<Original, AppendMethod> &
  CheckedAppends<
    Schemas,
    Strict,
    { [Name in AppendMethod]: ResultOf<Original[Name & keyof Original]> }
  >

/** Adds nothing to a log without transactions. */
type CheckedWithin<Log, Schemas extends EventSchemas, Strict extends boolean> = Log extends {
  within(...given: infer Given): infer Original
}
  ? {
      /** As `within` of the log, with the tags and checks of `append`. */
      within(...given: Given): CheckedTransaction<Original, Schemas, Strict>
    }
  : unknown

/** A log whose events are checked, with all other methods of the log. */
export type SchemaLog<
  Log extends BasicLogApi,
  Schemas extends EventSchemas,
  Strict extends boolean = false,
> = Omit<Log, keyof CheckedMethods<Log, Schemas> | 'within'> &
  CheckedMethods<Log, Schemas, Strict> &
  CheckedWithin<Log, Schemas, Strict>
