import type { AbortSignalLike } from './abort-signal.js'
import type { LogEvent } from './log-event.js'

/** One topic, all topics whose name starts with `prefix`, or '*' for the whole log. */
export type TopicSelector = string | { readonly prefix: string }

/** The topics of a read or of a condition: a `TopicSelector`, or a list of 1 to 100 names. */
export type ReadTopics = TopicSelector | readonly string[]

/**
 * Selects events by type and tags. An event matches a query with several items if it matches one of
 * them. `{}` matches all events.
 */
export type EventQuery = EventQueryItem | readonly EventQueryItem[]

/** An event matches if its type is one of `types` and it has all of `tags`. */
export interface EventQueryItem {
  /** Default: any type, and events without one. */
  readonly types?: readonly string[] | undefined
  /** Default: any tags, and events without any. */
  readonly tags?: readonly string[] | undefined
}

/**
 * The type, data and metadata of an application's events, for typed reads: `log.read<OrderPlaced |
 * OrderPaid>('orders')`.
 */
export interface EventShape {
  readonly type: string
  readonly data?: unknown
  readonly metadata?: object | undefined
}

/**
 * The type of the events that a read returns for an `EventShape`, or for a union of shapes. Goethe does not
 * check stored events against it at run time.
 */
export type EventOf<Shape extends EventShape> = [Shape] extends [never]
  ? LogEvent
  : Shape extends EventShape
    ? LogEvent & Shape
    : never

/**
 * A place in a topic or in the log. If no event is exactly there, a forward read starts with the
 * first event after it, and a reverse read with the last event before it.
 */
export type Position =
  | 'start'
  | 'end'
  /** An event's id. */
  | bigint
  /** An event's sequence (one topic only). A number that can only be a time is rejected. */
  | number
  /** A time, which the log compares with `event.time`. So it stands for its whole millisecond. */
  | Date
  /** Right after the event with this id. */
  | { readonly after: bigint }
  /** Right after the committed position of this consumer (one topic only). */
  | { readonly cursor: string }

/** An event's id, that id as decimal text, or the event itself. */
export type IdInput = bigint | string | { readonly id: bigint | string }

/** A Date, an id, or one of them as text, such as '2019-05-03' or '-5m'. A date without a zone is UTC. */
export type TimeInput = Date | bigint | string

/**
 * A `Position`, or one as text, as HTTP and the command line take it: '2019-05-03', '-5m', 'seq:42' or the digits of
 * an id. Text that could mean two things is refused.
 */
export type PositionInput = Position | (string & {}) | { readonly after: IdInput }

/** A position at which a cursor or a consumer can begin. */
export type CursorStart = Exclude<PositionInput, { cursor: string }>

/**
 * How recent the result of a read must be, in a cluster. An embedded log and a single server are
 * always linearizable, so there both values mean the same.
 *
 * - 'local': the events that the contacted member has stored. Usually it is a few milliseconds
 *   behind the leader, and more if it cannot reach the leader.
 * - 'linearizable': at least everything that was acknowledged or shown to any client before the
 *   read began. The leader knows what that is, after the other members have confirmed that it still
 *   leads. This costs one round trip between the members, and one more on a follower. Rejects with
 *   GOETHE_UNAVAILABLE if no member can tell at the moment. A follower that is far behind, or was
 *   told not to ask the leader, rejects with GOETHE_NOT_LEADER, which sends clients to the leader.
 */
export type Consistency = 'local' | 'linearizable'

/** Options of every read that has a choice of consistency. */
export interface ConsistencyOptions {
  /** Default: 'local'. */
  consistency?: Consistency | undefined
}

/**
 * Options of a read. With `follow`, `consistency` applies to the events that exist when the read
 * begins; later events come as soon as the contacted member has them.
 */
export interface ReadOptions extends ConsistencyOptions {
  /** Default: all events. */
  match?: EventQuery | undefined
  /** `{ before: id }` reads backwards from the event before that one. Default: 'start', or 'end' when `reverse`. */
  from?: PositionInput | { readonly before: IdInput } | undefined
  /**
   * Exclusive end: read the events whose id or time is below it (in reverse: above it). With `follow`, the read
   * ends about a second after that time, also if no further event comes. Default: no end.
   */
  to?: TimeInput | undefined
  /** Only events at or after this time, in either direction. Default: no limit. */
  since?: TimeInput | undefined
  /** Only events before this time, in either direction. It ends a read with `follow` as `to` does. Default: no limit. */
  until?: TimeInput | undefined
  /** Newest first, so that `from` is later than `to`. Default: false, or true with `from: { before: id }`. */
  reverse?: boolean | undefined
  /** Maximum number of matching events. Default: no limit. */
  limit?: number | undefined
  /** At the end, wait for new events. Not with `reverse`. Default: false. */
  follow?: boolean | undefined
  /** Ends the read with GOETHE_ABORTED, also while it waits. */
  signal?: AbortSignalLike | undefined
}

/**
 * Events in order, read only as fast as the program iterates. Each iteration starts over from the options
 * given to `read`. Rejects with GOETHE_CORRUPT if stored bytes are damaged, GOETHE_CLOSED when the log closes,
 * GOETHE_ABORTED when the signal fires.
 */
export interface EventReader<Event = LogEvent> extends AsyncIterable<Event> {
  [Symbol.asyncIterator](): AsyncIterableIterator<Event>
  /** The same events in arrays, as the store returns them: one or more blocks at a time. */
  batches(): AsyncIterableIterator<Event[]>
  /** All events in one array; not for `follow`. */
  toArray(): Promise<Event[]>
  /**
   * False if a client got all events of `toArray` in one short response. Otherwise, a concurrent trim or
   * deletion may have left a gap in them. `decide` checks for such gaps unless this is false, also on your own
   * readers.
   */
  readonly mayBeTorn?: boolean
  /** Ends the running iterations without an error, also while they wait for new events. */
  close(): Promise<void>
}

export interface SeekOptions extends ConsistencyOptions {
  /** Default: 'next', the first event at or after the position. */
  nearest?: 'next' | 'previous' | 'closest' | undefined
  /** Finds only an event that matches. Default: any event. */
  match?: EventQuery | undefined
}
