/**
 * Converts the fields of a ReadRequest that describe its period, the span between `since` and `until`. A period is
 * sorted by time unless `logOrder` is set, so a read that continues after an event sends that event's time
 * (`afterTime`) with its id. A time before 1970 goes into a second field in milliseconds, and `earlyTimes` says that
 * the client knows those fields.
 */
import type { ReadOptions } from '@goethe/core'
import { dateOf, nanoseconds } from '@goethe/core/internal/basics'
import {
  type ExactPeriod,
  type OrderedReadOptions,
  eventBehind,
  logOrderKey,
  startBehind,
} from '@goethe/core/internal/read'
import { idOf, positionInputFromMessage, positionToMessage } from './positions.js'
import type { ReadRequest } from '../gen/goethe/v1/read_pb.js'
import { earlyMsOf, timeOfFields } from '../fields/time-fields.js'

export function addPeriod(request: ReadRequest, period: ExactPeriod): void {
  const { since, until, from, to } = period
  const event = eventBehind(from)
  const start = event === undefined ? (from as Parameters<typeof positionToMessage>[0]) : undefined
  if (event !== undefined) request.from = positionToMessage({ after: event.id })
  else if (start !== undefined) request.from = positionToMessage(start)
  if (to !== undefined) request.to = to
  const afterTime = event?.time && nanoseconds(event.time)
  for (const [name, time] of [
    ['since', since],
    ['until', until],
    ['afterTime', afterTime],
  ] as const) {
    if (time !== undefined) request[name] = idOf(time)
    if (time !== undefined && time < 0n) request[`${name}Ms`] = earlyMsOf(time)!
  }
  request.earlyTimes = true
  if (period[logOrderKey]) request.logOrder = true
  if (period.expired) request.expired = true
}

export function isPeriodRequest({ since, until, sinceMs, untilMs }: ReadRequest): boolean {
  return (since ?? until ?? sinceMs ?? untilMs) !== undefined
}

/** The options that say where a read begins and ends. */
export function boundsFromMessage(request: ReadRequest): OrderedReadOptions {
  if (!isPeriodRequest(request))
    return { from: positionInputFromMessage(request.from), to: request.to }
  const { reverse, logOrder = false, earlyTimes, expired } = request
  const since = timeOfFields(request.since, request.sinceMs)
  const until = timeOfFields(request.until, request.untilMs)
  const afterTime = timeOfFields(request.afterTime, request.afterTimeMs)
  // Clients of release 0.14 send `from` and `to` inside the field `places`.
  const { from, to } = request.places ?? request
  // A client of release 0.14 sends 0 for each time before 1970, so the log must look the event up.
  const time =
    afterTime === undefined || (afterTime === 0n && !earlyTimes) ? undefined : dateOf(afterTime)
  const start: ReadOptions['from'] =
    from?.at.case === 'after'
      ? startBehind({ id: from.at.value, time }, reverse)
      : positionInputFromMessage(from)
  return { since, until, from: start, to, expired, [logOrderKey]: logOrder }
}
