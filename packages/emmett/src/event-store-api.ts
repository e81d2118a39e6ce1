import type {
  AggregateStreamOptions,
  AggregateStreamResultWithGlobalPosition,
  AnyEvent,
  AppendToStreamOptions,
  AppendToStreamResultWithGlobalPosition,
  Event,
  EventStore,
  MessageConsumer,
  MessageConsumerOptions,
  ProjectorOptions,
  ReactorOptions,
} from '@event-driven-io/emmett'
import type { GoetheReadEventMetadata } from './recorded-event.js'
import type { AnyProcessor } from './event-subscription.js'

/** An event store of Emmett whose streams are the topics of a log. */
export interface GoetheEventStore extends EventStore<GoetheReadEventMetadata> {
  aggregateStream<State, EventType extends Event, StoredType extends Event = EventType>(
    streamName: string,
    options: AggregateStreamOptions<State, EventType, GoetheReadEventMetadata, StoredType>,
  ): Promise<AggregateStreamResultWithGlobalPosition<State>>
  appendToStream<EventType extends Event, StoredType extends Event = EventType>(
    streamName: string,
    events: EventType[],
    options?: AppendToStreamOptions<bigint, EventType, StoredType>,
  ): Promise<AppendToStreamResultWithGlobalPosition>
  /** Returns a consumer that passes the events of all streams to processors and projections. */
  consumer(options?: GoetheConsumerOptions): GoetheEventConsumer
}

/** Options of `eventStore.consumer`. */
export type GoetheConsumerOptions = MessageConsumerOptions & {
  /**
   * By default, retention and trims keep an event that a reactor or a projector has yet to handle until it is 14 days
   * old, unless its topic exceeds a retention by bytes. `true` lifts these bounds, and `false` releases the hold.
   * With `false`, processors also go on without the events that a trim has removed.
   */
  hold?: boolean | undefined
}

/** The context that handlers get with each event. */
export type GoetheHandlerContext = { eventStore: GoetheEventStore }

/** Passes the events of all streams to processors, in the order of the log, and waits for new ones. */
export interface GoetheEventConsumer extends MessageConsumer {
  readonly consumerId: string
  readonly isRunning: boolean
  readonly processors: readonly AnyProcessor[]
  /**
   * Adds a processor that calls `eachMessage` with each event. The log stores its position in a
   * cursor over all topics, with `processorId` as its name.
   */
  reactor<EventType extends AnyEvent = AnyEvent>(
    options: ReactorOptions<EventType, GoetheReadEventMetadata, GoetheHandlerContext>,
  ): AnyProcessor
  /** Adds a processor that updates a projection. The log stores its position in the same way as for `reactor`. */
  projector<EventType extends AnyEvent = AnyEvent>(
    options: ProjectorOptions<EventType, GoetheReadEventMetadata, GoetheHandlerContext>,
  ): AnyProcessor
  /**
   * Runs the processors. Resolves when all have stopped. If a handler fails, all stop, and `start`
   * rejects with its error; the next `start` begins with the event that failed.
   */
  start(): Promise<void>
  /** Stops the processors after the events that they are handling. */
  stop(): Promise<void>
  /** Calls `stop()`. */
  close(): Promise<void>
}
