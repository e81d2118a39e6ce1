/**
 * A track is the series of events that a cursor moves along. It hides the difference between a cursor of one topic,
 * whose position is a sequence, and a cursor of several, whose position is an id.
 */
import type { EventReference } from '../../contract/api/cursor-api.js'
import type { CursorRecord } from '../../contract/format/cursor-record.js'
import type { Store } from '../store/store.js'
import type { TopicState, TopicStates } from '../state/topic-state.js'
import type { LogEvent } from '../../contract/api/log-event.js'
import type { SharedCounts } from './count-after.js'

export interface Track {
  /**
   * Rejects with GOETHE_EVENT_NOT_FOUND unless the event exists. The returned function checks that
   * again at the moment of a commit. It comes without a promise if nothing must be read.
   */
  find(event: EventReference): (() => void) | Promise<() => void>
  /** Whether the position is at or after the event. */
  isPassed(record: CursorRecord, event: EventReference): boolean
  /** Moves the position to a later event, and past those that were acknowledged right after it. */
  moved(record: CursorRecord, event: EventReference): CursorRecord
  /** Whether an event after the position was acknowledged. */
  isAcknowledged(record: CursorRecord, event: EventReference): boolean
  /** Number of events after the position that were acknowledged. */
  acknowledgedAhead(record: CursorRecord): number
  /** Number of events that were delivered and are not handled, and how many of them wait for a retry. */
  delivered(record: CursorRecord): Promise<Delivered>
  /** Number of events that are not handled, without dead letters that went back. */
  lag(record: CursorRecord | undefined, bound?: LagBound): Promise<number>
}

/** Keeps a count from visiting each topic of a prefix. */
export interface LagBound {
  readonly topicsMax: number
  /** Called if the lag may be higher than the count. */
  onPartial(): void
}

/** Number of events that are not handled, with the dead letters that went back to the consumer. */
export async function lagOf(
  track: Track,
  record: CursorRecord | undefined,
  bound?: LagBound,
): Promise<number> {
  const replays = record?.replays ?? []
  return replays.reduce((sum, { ahead }) => sum + (ahead.open ?? 0), await track.lag(record, bound))
}

export interface TrackContext {
  store: Store
  states: TopicStates
  sharedCounts?: SharedCounts
  /** The last id of the log. */
  lastId(): bigint
  /** Returns the id of the event with this sequence, if that needs no read. */
  cachedId(state: TopicState, sequence: number): bigint | undefined
  /** Reads the event with this id, if it still exists. */
  readOne(topic: string, id: bigint): Promise<LogEvent | undefined>
}

/**
 * The counts of `CursorDescription`: delivered and unfinished events, those that wait for a retry, and those of them
 * that have had no attempt.
 */
export interface Delivered {
  readonly inFlight: number
  readonly retrying: number
  readonly postponed: number
}
