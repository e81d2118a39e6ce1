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
 * The event type that a read returns for an `EventShape`, or for a union of shapes. Goethe does not check stored
 * events against it at run time.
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
  /** Before the first event. */
  | 'start'
  /** After the last event. */
  | 'end'
  /** An event's id. */
  | bigint
  /** An event's sequence (one topic only). A number that looks like a timestamp is rejected. */
  | number
  /**
   * A time, which stands for its whole millisecond, and is compared with `event.time`. A cursor, a consumer and a
   * follower begin at the first event of their topics that is not older, and get all that follows.
   */
  | Date
  /** Right after the event with this id. A read with `reverse` takes `{ before }` instead. */
  | { readonly after: bigint }
  /** Right after the committed position of the cursor with this name (one topic only), or 'start' if it has none. */
  | { readonly cursor: string }

/** An event, its id, or that id as decimal text. The text may be a page token: `ID@TIME`, with the event's time in ISO 8601. */
export type IdInput = bigint | string | { readonly id: bigint | string }

/**
 * A `Temporal.Instant` or a `Temporal.ZonedDateTime`. Like every time, it counts in whole milliseconds.
 */
export interface TemporalTime {
  readonly epochNanoseconds: bigint
}

/** A time, an id, or one of them as text, such as '2019-05-03' or '-5m'. A date without a zone is UTC. */
export type TimeInput = Date | TemporalTime | bigint | string

/**
 * A `Position`, or one as text, as HTTP and the command line take it: '2019-05-03', '-5m', 'seq:42' or the digits of
 * an id. Ambiguous text is refused.
 */
export type PositionInput = Position | TemporalTime | (string & {}) | { readonly after: IdInput }

/** A position at which a cursor or a consumer can begin. */
export type CursorStart = Exclude<PositionInput, { cursor: string }>

/**
 * How recent the result of a read must be, in a cluster. An embedded log and a single server are always
 * linearizable, so there both values mean the same.
 *
 * - 'local': the events that the contacted member has stored. Usually it is a few milliseconds behind the leader,
 *   and more if it cannot reach the leader.
 * - 'linearizable': at least everything that was acknowledged or shown to any client before the read began. The
 *   leader knows what that is, after the other members have confirmed that it still leads. This costs one round
 *   trip between the members, and one more on a follower. Rejects with GOETHE_UNAVAILABLE if no member can
 *   currently confirm that. A follower that is far behind, or is configured not to ask the leader, rejects with
 *   GOETHE_NOT_LEADER, which redirects clients to the leader.
 */
export type Consistency = 'local' | 'linearizable'

/** Options that select a read's consistency. */
export interface ConsistencyOptions {
  /** How recent the result must be in a cluster. Default: 'local'. */
  consistency?: Consistency | undefined
}

/**
 * Options of a read. With `follow`, `consistency` applies to the events that exist when the read
 * begins; later events come as soon as the contacted member has them.
 */
export interface ReadOptions extends ConsistencyOptions {
  /** Returns only the events with these types and tags. Default: all events. */
  match?: EventQuery | undefined
  /**
   * Where the read starts. It includes an event that is exactly there. `{ before: id }` reads backwards from the
   * event before that one. A time selects the events that are not older, or with `reverse` not younger, and keeps the
   * order of the log. With `follow` and no end time, the read gets all events from the first of those on, and 'now'
   * means 'end'. In a period, the id of a removed event may reject with GOETHE_CONFLICT, so pass the event itself, or
   * the token `ID@TIME`.
   * Default: 'start', or 'end' with `reverse`.
   */
  from?: PositionInput | { readonly before: IdInput } | undefined
  /**
   * The exclusive end. The read stops before it reaches an id. A time selects the events that are older, or with
   * `reverse` younger, and keeps the order of the log. With `follow`, the read ends about a second after that time,
   * even if no further event comes. Default: no end.
   */
  to?: TimeInput | undefined
  /**
   * Returns only events whose `time` is at or after this one, in either direction. Such a period comes in time order,
   * with ties in log order. With `follow` or `from: { cursor }`, it comes in log order. Default: no bound.
   */
  since?: TimeInput | undefined
  /** Returns only events whose `time` is before this one; see `since`. It ends a read with `follow` as `to` does. Default: no bound. */
  until?: TimeInput | undefined
  /**
   * Reads the newest events first. If `from` and `to` are times, `from` must not be the earlier one. Default: false, or
   * true with `from: { before: id }`.
   */
  reverse?: boolean | undefined
  /** Maximum number of matching events. Default: all. */
  limit?: number | undefined
  /** Waits for new events after the stored ones. It cannot be combined with `reverse`. Default: false. */
  follow?: boolean | undefined
  /**
   * Continues with the remaining events if a trim or retention overtakes the read. Default: false, so a forward read
   * without `match` or a period rejects with GOETHE_EVENT_NOT_FOUND. Without `follow`, `toArray` reads again instead.
   */
  skipTrimmed?: boolean | undefined
  /**
   * Makes a prefix or '*' include each `TOPIC/dead-letters` that starts with it. It cannot be combined with
   * `match`. Default: false.
   */
  deadLetters?: boolean | undefined
  /**
   * Makes a period in time order include the stored events that exceed the age of their topic's retention. It leaves
   * them out if the topic has events out of order. Default: false.
   */
  expired?: boolean | undefined
  /** Ends the read with GOETHE_ABORTED before its next event, even while it waits. */
  signal?: AbortSignalLike | undefined
}

/**
 * Yields events in order to `for await`, and reads only as fast as you iterate. Each iteration starts over from
 * the options given to `read`. Rejects with GOETHE_CORRUPT if stored bytes are damaged, GOETHE_CLOSED when the log
 * closes, and GOETHE_ABORTED when the signal fires.
 */
export interface EventReader<Event = LogEvent> extends AsyncIterable<Event> {
  [Symbol.asyncIterator](): AsyncIterableIterator<Event>
  /**
   * Yields the same events in arrays, whose length the log chooses.
   *
   * @example
   * for await (const events of log.read('orders').batches()) {
   *   console.log(events.length, 'events')
   * }
   *
   * @see {@link EventReader}
   * @see `goethe/docs/2-build/events.md#read-filter-and-paginate`
   */
  batches(): AsyncIterableIterator<Event[]>
  /**
   * Collects all events in one array. Do not use it with `follow`.
   *
   * @example
   * const newest = await log.read('orders', { reverse: true, limit: 10 }).toArray()
   * console.log(newest.map((event) => event.data))
   *
   * @see {@link EventReader}, {@link EventReader.batches}
   * @see `goethe/docs/2-build/events.md#read-filter-and-paginate`
   */
  toArray(): Promise<Event[]>
  /**
   * False if a client got all events of `toArray` in one short response. Otherwise, a concurrent trim or
   * deletion may have left a gap in them. `decide` checks for such gaps unless this is false, also on your own
   * readers.
   */
  readonly mayBeTorn?: boolean
  /** Ends the running iterations without an error, even while they wait for new events. */
  close(): Promise<void>
}

/** The reader that a log returns. `await using` closes it. */
export interface DisposableReader<Event = LogEvent> extends EventReader<Event> {
  /** Calls `close()`. */
  [Symbol.asyncDispose](): Promise<void>
}

/** Options of `seek`. */
export interface SeekOptions extends ConsistencyOptions {
  /**
   * 'next' finds the first event at or after the position, and 'previous' the last one at or before it. 'closest'
   * finds whichever of these is closer in time, or the next one if they are equally close. Default: 'next'.
   */
  nearest?: 'next' | 'previous' | 'closest' | undefined
  /** Finds only an event that matches. Default: any event. */
  match?: EventQuery | undefined
}
