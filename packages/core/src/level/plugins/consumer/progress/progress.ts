import type { EventReference } from '../../../../contract/api/cursor-api.js'
import type { LogEvent } from '../../../../contract/api/log-event.js'
import type { CursorRecord } from '../../../../contract/format/cursor-record.js'
import type { EventPlace } from '../../../format/event-spans.js'

/**
 * An event that a consumer has to handle. An event of a single topic is its own task. A consumer of
 * several topics numbers its events itself, because their sequences have nothing in common.
 */
export interface Task extends EventReference {
  readonly topic: string
}

export type TaskTest = (task: Task) => boolean

/** What is known of the events that a consumer has to handle. */
export interface TaskProgress {
  /** Number of deliveries so far, for an event that is not settled. */
  attempts(task: Task): number
  /** The time from which the event may be delivered; undefined if it was not postponed. */
  dueMs(task: Task): number | undefined
  /** True from `postpone` until the next delivery, also after the delay has ended. */
  isPostponed(task: Task): boolean
  /**
   * Records that a program received the event, with its attempt number. Earlier events may still
   * wait for their first delivery.
   */
  delivered(task: Task, attempt: number): void
  /** Postpones the event until this time, in monotonic time. */
  postpone(task: Task, dueMs: number): void
  /** Takes an attempt back, because the program never received the event. */
  takeBack(task: Task, attempt: number): void
  /** Records that the event was acknowledged or no longer exists. */
  settle(task: Task): void
}

/**
 * The progress of a consumer in its topics, as its group knows it: the events it has read, those
 * that are settled (acknowledged or gone), and the number of deliveries of the others. The cursor's
 * record stores this progress for the next process.
 */
export interface Progress extends TaskProgress {
  /** True if the stored record counts attempts that the program never received. */
  readonly countsTooMany: boolean
  /** True while the record counts events that were not read again yet. A trim may have removed them. */
  readonly countsUnread?: boolean
  /** True while an earlier group may have delivered events that this one has not read yet. */
  readonly hasUnreadRetries: boolean
  /** All events up to this id are settled. It moves when `record` is called. */
  readonly settledId: bigint
  /** Over several topics: the last id after the position that was read or passed over, or 0n. */
  readonly aheadId?: bigint
  /** Records that an event was read; returns undefined if it was settled before. */
  read(event: LogEvent): Task | undefined
  /**
   * Records that all events up to this one were read: those after the last one do not match. Returns
   * false if that is known.
   */
  pass(last: EventReference): boolean
  /** Ends the delays of these events. Returns how many of them were due after `nowMs`. */
  endDelays(events: readonly EventPlace[], nowMs: number): number
  /**
   * Returns the cursor's next record after `before`, as of `updatedAt` and of `nowMs` in monotonic
   * time.
   */
  record(before: CursorRecord, updatedAt: bigint, nowMs: number): CursorRecord
}
