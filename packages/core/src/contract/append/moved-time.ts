/**
 * Release 0.13 takes the id of an event for its time, and ids ascend in the whole log. So it gives an event that arrives
 * out of order a later time. This file tells whether that would happen, and warns of ids that are ahead of the clock.
 */
import { nanosecondsPerMs } from '../clock.js'
import { textOfDuration } from '../text/duration-text.js'
import { movedTimeMsMax } from '../tuning.js'
import { warn } from '../warnings/warn.js'
import type { AppendPart } from './append-part.js'

/** Whether an id is more than a minute later than a time. */
export function isFarFrom(id: bigint, time: bigint): boolean {
  return id - time > BigInt(movedTimeMsMax) * nanosecondsPerMs
}

/**
 * The first part that release 0.13 would store more than a minute after its time, in a log with this last id. A call
 * with a producer or a key may repeat one that is stored, so nobody can tell before the write.
 */
export function firstMovedPart(
  parts: readonly AppendPart[],
  lastId: bigint,
  now: bigint,
): AppendPart | undefined {
  if ((parts[0]!.producer ?? parts[0]!.idempotency) !== undefined) return undefined
  let latest = lastId
  for (const part of parts) {
    const { time, payloads } = part
    if (payloads.length === 0) continue
    if (time !== undefined && isFarFrom(latest, time)) return part
    if ((time ?? now) > latest) latest = time ?? now
  }
  return undefined
}

/** Warns once for each log if its last id is far ahead of its clock. */
export function warnOfClockBehind(log: object, behindMs: number): void {
  if (behindMs <= movedTimeMsMax) return
  const minutes = Math.round(behindMs / 60_000)
  warn(
    'GOETHE_CLOCK_BEHIND',
    `The clock is ${textOfDuration(minutes * 60_000)} behind the log's last id, so it is wrong now or was ahead ` +
      "earlier. New events get the clock's time, but later ids until it has caught up. Correct the clock if it is " +
      "wrong now. Otherwise, read by time with 'since' and 'until', because 'from' and 'to' go by ids",
    { scope: log, subject: '' },
  )
}
