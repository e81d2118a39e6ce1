import type { Clock } from '../clock.js'
import type { AbortSignalLike } from './abort-signal.js'
import type { BasicLogApi } from './api.js'
import type { NewEvent, Payload, Receipt, ScheduleEntry, UnscheduleEntry } from './append-api.js'
import type { LogEvent } from './log-event.js'
import type { EventQuery, ReadTopics } from './read-api.js'
import type { WithUnless } from './typed-log.js'

/** What `decide` needs of a log. */
export type DecisionLog = Pick<BasicLogApi, 'read' | 'append'>

/** The events on which a decision rests, and how they become its state. */
export interface DecideOptions<State, Event = LogEvent, Match = EventQuery> {
  /** Default: all events. */
  match?: Match | undefined
  /** The topics to read, in place of the topic of the decision. Default: that topic. */
  in?: ReadTopics | undefined
  /** Returns the state before the first event: a new one each time, if `evolve` changes it. */
  initial(): State
  /** Returns the state after an event. It may change the state that it gets, and return that. */
  evolve(state: State, event: Event): State
  /** The most calls of the callback. After them, `decide` rejects with GOETHE_CONFLICT. Default: 1,000. */
  attemptsMax?: number | undefined
  /**
   * Milliseconds that an async callback may take, because other decisions wait for it. After them, `decide`
   * rejects with GOETHE_LIMIT and appends nothing. Default: 10,000.
   */
  timeoutMs?: number | undefined
  /** Ends the call with GOETHE_ABORTED, unless the write of its append has begun. */
  signal?: AbortSignalLike | undefined
  /** Measures `timeoutMs`. Default: the clock of the machine. */
  clock?: Clock | undefined
}

/** What the callback of `decide` returns: the events to append. An empty array appends nothing. */
export type Decision<Event = Payload | NewEvent, Type extends string = string> =
  | Event
  | readonly Event[]
  | DecidedWrite<Event, Type>

/** A decision that also schedules or unschedules events, in the atomic write of its own events. */
export interface DecidedWrite<Event = Payload | NewEvent, Type extends string = string> {
  /** May be empty. */
  readonly events: readonly Event[]
  /** As the option of `append`. Default: none. */
  readonly schedule?: readonly WithUnless<ScheduleEntry<Event>, Type>[] | undefined
  /** As the option of `append`. Default: none. */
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
}
