import type { Clock } from '../clock.js'
import type { AbortSignalLike } from './abort-signal.js'
import type { BasicLogApi } from './api.js'
import type { NewEvent, Payload, Receipt, ScheduleEntry, UnscheduleEntry } from './append-api.js'
import type { LogEvent } from './log-event.js'
import type {
  EventOf,
  EventQuery,
  EventReader,
  EventShape,
  ReadOptions,
  ReadTopics,
  TimeInput,
} from './read-api.js'
import type { WithUnless } from './typed-log.js'

/** What `fold` needs from a log. */
export type FoldLog = {
  read<Shape extends EventShape = never>(
    topics: ReadTopics,
    options?: ReadOptions,
  ): EventReader<EventOf<Shape>>
} & Pick<BasicLogApi, 'history'>

/** What `decide` needs from a log. */
export type DecisionLog = FoldLog & Pick<BasicLogApi, 'append' | 'appendAll'>

/** A state, and the position up to which it includes the events. */
export interface Snapshot<State> {
  state: State
  /** A short, opaque string. Store it unchanged. */
  position: string
}

/** What `fold` returns. It can serve as the snapshot of a later call. */
export interface FoldResult<State> extends Snapshot<State> {
  /**
   * Present if the call has dropped its `snapshot`, so that the state has only the events that the log has now.
   *
   * - `eventsGone`: the log lacks the first events of the snapshot, usually after a trim or a deletion.
   * - `unconfirmed`: the log has those, but a redaction or another history may have changed later ones, or the
   *   server cannot tell.
   */
  snapshotDropped?: 'eventsGone' | 'unconfirmed'
}

/** Selects events, and says how to fold them into a state. */
export interface FoldOptions<State, Event = LogEvent, Match = EventQuery> {
  /** Default: all events. */
  match?: Match | undefined
  /** The topics to read, instead of the topic of the decision. Default: that topic. */
  in?: ReadTopics | undefined
  /**
   * Folds only the events whose `time` is before this one, in log order. A cached state or a snapshot serves only the
   * same `until`. `decide` refuses it, because a decision needs the current state. Default: no bound.
   */
  until?: TimeInput | undefined
  /** Returns the initial state. If `evolve` mutates the state, this must return a new object each time. */
  initial(): State
  /** Returns the state after an event. It may change the state that it gets, and return that. */
  evolve(state: State, event: Event): State
  /**
   * A name under which the process caches the state for this log and query. Later calls fold only newer events.
   * The state must be data without classes, and depend only on the name, the query and the events. Default: none.
   */
  cache?: string | undefined
  /**
   * An earlier result from which the fold continues. The call drops it if the log may have lost one of its events,
   * and its result then has `snapshotDropped`. Default: none.
   */
  snapshot?: Readonly<Snapshot<State>> | undefined
  /**
   * Says that the remaining events are enough after a trim, as with closed books or a rule over recent events. Otherwise
   * a call without `match` rejects with GOETHE_EVENT_NOT_FOUND if its topics were trimmed. Default: false.
   */
  skipTrimmed?: boolean | undefined
  /**
   * Maximum number of calls of the callback, and of full reads. Beyond it, the call rejects with
   * GOETHE_CONFLICT. Default: 1,000.
   */
  attemptsMax?: number | undefined
  /** Ends the call with GOETHE_ABORTED, unless its append is already being written. */
  signal?: AbortSignalLike | undefined
  /** Measures `timeoutMs` and the age of cached states. Default: the system clock. */
  clock?: Clock | undefined
}

/** The events that a decision is based on, and how they become its state. */
export interface DecideOptions<State, Event = LogEvent, Match = EventQuery> extends Omit<
  FoldOptions<State, Event, Match>,
  'until'
> {
  /**
   * Milliseconds that an async callback may take, because other decisions wait for it. After that time, `decide`
   * rejects with GOETHE_LIMIT and appends nothing. Default: 10,000.
   */
  timeoutMs?: number | undefined
  /**
   * Names the command within its topic. A retry skips the callback, and returns the first receipt with
   * `repeated: true`. The log stores the key only if the decision appends events. Default: none.
   */
  idempotencyKey?: string | undefined
  /**
   * Identifies the command, in 1 to 255 bytes. The same key with another fingerprint rejects with GOETHE_CONFLICT.
   * Default: a hash of `match` and `in`.
   */
  fingerprint?: string | undefined
}

/** What the callback of `decide` returns: the events to append. An empty array appends nothing. */
export type Decision<Event = Payload | NewEvent, Type extends string = string> =
  | Event
  | readonly Event[]
  | DecidedWrite<Event, Type>

/** A decision that also appends to other topics, or schedules or unschedules events, in the atomic write of its own events. */
export interface DecidedWrite<Event = Payload | NewEvent, Type extends string = string> {
  /** May be empty, unless `others` has events. */
  readonly events: readonly Event[]
  /** Events for other topics. Default: none. */
  readonly others?:
    | readonly { readonly topic: string; readonly events: readonly Event[] }[]
    | undefined
  /** See the same option of `append`. Default: none. */
  readonly schedule?: readonly WithUnless<ScheduleEntry<Event>, Type>[] | undefined
  /** See the same option of `append`. Default: none. */
  readonly unschedule?: readonly UnscheduleEntry[] | undefined
}

export interface DecideResult<State, Event = Payload | NewEvent> {
  /** The state that the last call of the callback got. It does not include `events`. */
  state: State
  /** The events that were appended, as the callback returned them. */
  events: readonly Event[]
  /** Undefined if the decision was to write nothing. */
  receipt: Receipt | undefined
  /** The number of calls of the callback. */
  attempts: number
  /**
   * With `idempotencyKey`: true if the command was stored before. `receipt` is then the first one, `events` is empty,
   * and `state` is a recent one, which may include the command.
   */
  repeated?: boolean
  /** The receipts for the entries of `others` that have events. Absent if `repeated` is true. */
  otherReceipts?: Receipt[]
  /** The position of `state`. Present if you pass `cache` or `snapshot`, even `snapshot: undefined`. */
  position?: string
  /**
   * Has the same meaning as in the result of `fold`. The callback has then decided on a state without the
   * snapshot.
   */
  snapshotDropped?: 'eventsGone' | 'unconfirmed'
}
