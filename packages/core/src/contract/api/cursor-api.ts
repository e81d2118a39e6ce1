import type { AbortSignalLike } from './abort-signal.js'
import type { LimitDescription } from './consumer-api.js'
import type {
  ConsistencyOptions,
  CursorStart,
  DisposableReader,
  EventQuery,
  PositionInput,
  TimeInput,
} from './read-api.js'

/** Identifies an event of a topic. Every LogEvent is one. */
export interface EventReference {
  readonly id: bigint
  readonly sequence: number
}

/** An event, the result of its `toObject()`, or its id and sequence. */
export type CommittedEvent = EventReference | { readonly id: string; readonly sequence: number }

/** Options of `log.cursor`. */
export interface CursorOptions {
  /**
   * Where a cursor without a stored position starts. Its first read or `lag()` stores any position but 'start'. If it is
   * a time more than a minute in the future, the cursor skips all earlier events. Any other time names the first event
   * that is not older, or else the end. 'now' means 'end'. Default: 'start'.
   */
  from?: CursorStart | undefined
  /**
   * Reads only the events that match, and counts only these in `lag()`. Each reader passes its own
   * query. Default: all events.
   */
  match?: EventQuery | undefined
  /**
   * Protects this cursor's unhandled events from trims and retention. With `match`, it protects each topic only
   * from the next matching event. `'bounded'` is the default hold of consumers, and leaves a stored `true` as it is.
   * The log stores `true` when you create the cursor, and the other values with its next read, commit or seek.
   * Default: the stored value, at first false.
   */
  hold?: boolean | 'bounded' | undefined
  /**
   * Continues with the remaining events if a trim or retention has removed unhandled ones. Default: false, so reads
   * reject with GOETHE_EVENT_NOT_FOUND until the cursor is moved.
   */
  skipTrimmed?: boolean | undefined
}

/** Options of `cursor.read`. */
export interface CursorReadOptions {
  /**
   * Moves the cursor here first. Default: continue after the committed position, or from the start.
   */
  from?: PositionInput | undefined
  /**
   * Ends the read before this id, or at the first event from the cursor on that is not older than this time. With
   * `follow`, the read also ends about a second after that time. Default: no end.
   */
  until?: TimeInput | undefined
  /** Maximum number of events. Default: all. */
  limit?: number | undefined
  /** Waits for new events after the stored ones. Default: false. */
  follow?: boolean | undefined
  /** Ends the read with GOETHE_ABORTED before its next event, even while it waits. */
  signal?: AbortSignalLike | undefined
}

/** The committed position of a cursor or a consumer. */
export interface CursorPosition {
  /** The id of the last handled event; 0n before the first. */
  id: bigint
  /** The sequence of the last handled event; 0 before the first, and for a cursor over several topics. */
  sequence: number
  /** The time of the last commit. */
  updatedAt: Date
}

/**
 * A cursor: the named position of one reader in a topic, or in several topics. Reading or
 * committing takes over the cursor; after that, commits of its previous owner reject with
 * GOETHE_FENCED. Methods that change the cursor reject as `append` does if the log is not writable.
 */
export interface CursorApi {
  /**
   * The topic, or a name for several: '*' for all, '*:a' for the prefix 'a', or '*::a:b' for a list. `log.cursor`
   * accepts it instead of the topics.
   */
  readonly topic: string
  /** The name of the cursor. */
  readonly consumer: string
  /**
   * Reads from after the committed position. A new cursor starts at the `from` of `log.cursor`. With its own
   * `from`, the read first moves the cursor there. Each iteration takes over the cursor.
   *
   * @example
   * const cursor = log.cursor('orders', 'billing')
   * for await (const event of cursor.read({ limit: 100 })) {
   *   console.log(event.data) // Do the work first. A crash can repeat it.
   *   await cursor.commit(event)
   * }
   *
   * @throws GOETHE_FENCED instead of the next event, once this object starts another iteration.
   * @throws GOETHE_EVENT_NOT_FOUND if a trim or retention has removed unhandled events.
   * @see {@link CursorReadOptions}, {@link CursorApi.commit}
   * @see `goethe/docs/2-build/cursors.md`
   */
  read(options?: CursorReadOptions): DisposableReader
  /**
   * Commits the position: all events up to and including this one are handled. Resolves when that is stored, even
   * if it repeats the last commit.
   *
   * @example
   * const cursor = log.cursor('orders', 'billing')
   * for await (const events of cursor.read().batches()) {
   *   for (const event of events) console.log(event.data) // Do the work first.
   *   const last = events.at(-1)
   *   if (last) await cursor.commit(last) // This commits the whole batch.
   * }
   *
   * @throws GOETHE_FENCED if another caller took over the cursor, or the commit would undo a seek.
   * @throws GOETHE_ALREADY_COMMITTED if the cursor is already past this event.
   * @throws GOETHE_EVENT_NOT_FOUND if the topic has no such event.
   * @see {@link CursorApi.read}
   * @see `goethe/docs/2-build/cursors.md#retry-or-skip-an-event`
   */
  commit(event: CommittedEvent): Promise<void>
  /**
   * Moves the cursor, so that the next read starts with the first event at or after the position. Current readers
   * of the cursor are fenced, but a read of this object continues after a seek that only skips events. Consumers
   * with this name continue from there. A time in the future moves the cursor only to the end, with a warning.
   *
   * @example
   * // Continue from two days ago, which also skips older unhandled events.
   * // Run this once, not at every start.
   * const cursor = log.cursor('orders', 'reports')
   * await cursor.seek('-2d')
   *
   * @see {@link CursorOptions.from}
   * @see `goethe/docs/2-build/cursors.md#rewind-or-reset-an-offset-to-reprocess-events`
   */
  seek(position: CursorStart): Promise<void>
  /**
   * Counts the unhandled events. If a cursor over several topics is among damaged events, the count may include
   * damaged events that it has passed.
   *
   * **The first call can write:** it stores a new cursor's `from`, unless that is 'start'. To monitor without
   * writing, use `log.cursors`.
   *
   * @example
   * const cursor = log.cursor('orders', 'billing')
   * console.log(await cursor.lag(), 'events to go')
   *
   * @see {@link CursorOptions.from}
   * @see `goethe/docs/2-build/cursors.md#choose-where-it-starts`
   */
  lag(options?: ConsistencyOptions): Promise<number>
  /**
   * Returns the stored position, or undefined if the cursor has none yet.
   *
   * @example
   * const cursor = log.cursor('orders', 'billing')
   * const position = await cursor.position()
   * console.log(position?.sequence ?? 'The cursor is new')
   *
   * @see {@link CursorPosition}
   * @see `goethe/docs/2-build/cursors.md`
   */
  position(options?: ConsistencyOptions): Promise<CursorPosition | undefined>
  /**
   * Deletes the cursor and fences its owner. Replayed dead letters that it has not handled count as failed again. Does
   * nothing if there is no cursor.
   */
  delete(): Promise<void>
}

/** Options of `log.cursors`. */
export interface CursorsOptions {
  /**
   * Lists only the cursors that read this topic, including those of lists, prefixes and all topics. A name that stands
   * for several topics selects the cursors with exactly this name. Default: all cursors.
   */
  topic?: string | undefined
  /** The page size, 1 to 10,000. Default: none, for the whole list. */
  limit?: number | undefined
  /** The last cursor of the previous page. Default: none, for the first page. */
  after?: { readonly topic: string; readonly consumer: string } | undefined
}

/** The position and the counters of a cursor or a consumer, as `log.cursors` lists them. */
export interface CursorDescription extends CursorPosition {
  /** The topic, or a name that stands for several topics; see `CursorApi.topic`. */
  topic: string
  consumer: string
  /**
   * Number of unhandled events. For a consumer with a query, this includes events that do not match, until it has
   * skipped them. `waiting` is the length of its queue.
   */
  lag: number
  /**
   * True if counting stopped at a maximum, so `lag`, `inFlight` and `retrying` may be higher. That requires a long
   * backlog in more than 1,000 topics, or over 100,000 started events. `CursorApi.lag` has no maximum.
   */
  isLagPartial?: true
  /**
   * Number of events that wait for a worker: the consumer will get them, and they are neither redacted, `running`
   * nor `retrying`.
   */
  waiting: number
  /**
   * True if `waiting` is only a lower bound. With a query or several topics, the count stops at 1,000 waiting
   * events, or after it has scanned about 10,000 others.
   */
  isWaitingPartial?: true
  /** When the oldest waiting event was appended. For a replay, this is the time of its dead letter. Missing if none was found. */
  oldestWaitingAt?: Date
  /** Whether the cursor protects its unhandled events from trims and retention without bounds. */
  hold: boolean
  /** True if it protects them within the bounds of the default hold; see `ConsumerOptions.hold`. Otherwise missing. */
  boundedHold?: true
  /** Number of events that retention or a trim has removed before the consumer had finished them; missing if none. */
  lost?: number
  /** When the consumer last lost an event; missing if it never has. */
  lastLostAt?: Date
  /** Number of acknowledged events after the committed position. Its count has the same maximums as `lag`. */
  acknowledgedAhead: number
  /** Number of events that the log has recorded as delivered but not yet handled; missing if none. */
  inFlight?: number
  /**
   * How many of the `inFlight` events wait for a retry; missing if none. For consumers of several topics, one call
   * reads about 10,000 events to exclude those that were removed.
   */
  retrying?: number
  /** How many of the `retrying` events were only postponed, and have never failed; missing if none. */
  postponed?: number
  /** Number of events that workers are handling; missing if none. */
  running?: number
  /** True if the consumer is paused; otherwise missing. */
  paused?: true
  /** The limit of the consumer's workers, and how full it is; missing if they have none. */
  limit?: LimitDescription
  /**
   * Number of the consumer's dead letters that were not replayed or discarded. They do not count as lag. The
   * count may cover only the newest 100,000 events of the dead-letter topic. One call reads at most 400 MB of
   * them, and the next call continues the count. Missing if none.
   */
  failed?: number
  /** The position of the newest dead letter. Missing for callers that may not read that topic. */
  lastDeadLetter?: { topic: string; sequence: number }
}
