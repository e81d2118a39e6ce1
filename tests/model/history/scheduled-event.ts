import type { ConflictingEvents } from '@goethe/core'
import type { Span } from './span.js'
import type { Content, StoredEvent } from './stored-event.js'

/** Only scheduled events go to it. */
export const dueTopic = 'due'

/** Only recurring events go to it. No redaction matches them. */
export const recurringTopic = 'recurring'
export const recurringContent = { type: 'Recurring', tags: [], payload: 'again' }

/** An event that a call has tried to schedule. */
export interface ScheduledEvent {
  readonly topic: string
  readonly key: string
  /** No other event has its type, which stays after a redaction. */
  readonly content: Content & { readonly type: string }
  readonly at: Date
  readonly unless: ConflictingEvents | undefined
  readonly call: ScheduleCall
  /** As of the last round. */
  state: 'new' | 'waiting' | 'over'
  appended?: StoredEvent
}

/** A call that schedules or removes scheduled events. */
export interface ScheduleCall {
  readonly span: Span
  /** Whether it took effect, as known after the round. Undefined if nobody can tell. */
  tookEffect(): boolean | undefined
  /** Whether it removes or replaces this event if that waits. */
  removes(event: ScheduledEvent): boolean
  /** No clock had shown a later time when the call ended. */
  latestTime?: bigint
}
