/**
 * Ids ascend in the whole log. So the log stores an event after its last one, even if the event's own time is earlier.
 * Reads by time then miss that event for good, and the program must learn of it.
 */
import type { Receipt } from '../api/append-api.js'
import { dateOf, nanoseconds, nanosecondsPerMs } from '../clock.js'
import { movedTimeMsMax } from '../tuning.js'
import { isFirstCheck, warn, warnOnce, warningText } from '../warnings/warn.js'
import { textOfDuration } from '../text/duration-text.js'

interface Timed {
  readonly time?: bigint | Date | undefined
}

/** Returns the call of an append, and warns if its events do not get their times. It leaves other appends as they are. */
export function watchTimes<Result extends Receipt | Receipt[]>(
  log: object,
  parts: readonly Timed[],
  call: Promise<Result>,
): Promise<Result> {
  if (parts.some(({ time }) => time !== undefined)) {
    return call.then((result) => {
      const warning = movedTimeWarning(parts, Array.isArray(result) ? result : [result])
      if (warning !== undefined && isFirstCheck('GOETHE_TIME_MOVED', log, '')) warnOnce()(warning)
      return result
    })
  }
  return call
}

/** Undefined if each part has got about the time that it has asked for. */
export function movedTimeWarning(
  parts: readonly Timed[],
  receipts: readonly Receipt[],
): string | undefined {
  for (const [index, { topic, firstId, repeated }] of receipts.entries()) {
    const given = parts[index]?.time
    if (given === undefined || repeated) continue
    const time = typeof given === 'bigint' ? given : nanoseconds(given)
    if (!isFarFrom(firstId, time)) continue
    return warningText(
      'GOETHE_TIME_MOVED',
      `An event of topic '${topic}' with the time ${dateOf(time).toISOString()} is stored at ` +
        `${dateOf(firstId).toISOString()}, because the log already has later events. Append the events of all ` +
        'topics to a new log in the order of their times, or keep the time in their data',
    )
  }
  return undefined
}

/** Whether an id is so much later than a time that it is worth a warning. */
export function isFarFrom(id: bigint, time: bigint): boolean {
  return id - time > BigInt(movedTimeMsMax) * nanosecondsPerMs
}

/** Warns once for each log if its last id is far ahead of its clock. */
export function warnOfClockBehind(log: object, behindMs: number): void {
  if (behindMs <= movedTimeMsMax) return
  const minutes = Math.round(behindMs / 60_000)
  warn(
    'GOETHE_CLOCK_BEHIND',
    `The clock is ${textOfDuration(minutes * 60_000)} behind the log's last event. New events get that later time until the clock has ` +
      'caught up, so reads by time miss them. Correct the clock if it is wrong now. If it was wrong earlier, keep ' +
      'the time in the data of your events, or append them to a new log',
    { scope: log, subject: '' },
  )
}
