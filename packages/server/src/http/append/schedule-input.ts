/** Events to schedule, as JSON describes them. */
import type { Recurrence, ScheduleEntry } from '@goethe/core'
import { type ConflictJson, conflictOfJson } from './append-conditions.js'
import type { Spend } from '../bodies/body-cost.js'
import { eventOfJson } from './event-input.js'
import { parseTime } from '../parameters/position.js'

export interface ScheduleJson extends Recurrence {
  topic?: string
  key: string
  /** The JSON text that the client has sent. */
  event: string
  at?: string
  delayMs?: number
  unless?: ConflictJson
}

/** `where` names the event for errors. Throws GOETHE_INVALID_ARGUMENT. */
export function scheduleOfJson(
  { event, at, unless, ...others }: ScheduleJson,
  where: string,
  now: bigint,
  spend: Spend,
): ScheduleEntry {
  return {
    ...others,
    event: eventOfJson(event, where, now, spend),
    // Rounded up, so that the event is never early.
    at:
      at === undefined ? at : new Date(Number((parseTime('at', at, now) + 999_999n) / 1_000_000n)),
    unless: unless && conflictOfJson(unless),
  }
}
