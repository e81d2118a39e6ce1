/** What a trim by time needs besides the removal, in the engines and in the clients. */
import type { BasicLogApi } from '../api/api.js'
import type { LogEvent } from '../api/log-event.js'
import type { TrimOptions, TrimResult } from '../api/topic-api.js'
import { isAgeText } from '../arguments/position-text.js'
import { checkTrimTime, exactTrim, isFutureTrim } from '../arguments/trim-options.js'
import { type Clock, dateOf } from '../clock.js'
import { isGoetheError } from '../errors.js'
import { literally } from '../read/star-topics.js'
import { type TimedLog, logNow, removalNow } from './removal-time.js'

/** The result of a trim on a server. One of release 0.14 does not look for `oldestLeft`. */
export interface SentTrimResult extends TrimResult {
  lacksOldestLeft?: true
}

/** `exactTrim` for a log that may have another clock than its caller. */
export async function exactRemoteTrim(
  log: TimedLog,
  options: TrimOptions,
  clock: Clock,
): Promise<TrimOptions> {
  const ageFrom = isAgeText(options?.before) ? await removalNow(log, clock.now()) : undefined
  const exact = exactTrim(options, clock, ageFrom)
  await refuseFutureTrim(log, exact, clock.now())
  return exact
}

/** Rejects a time that is in the future both for the caller and for the log. Release 0.14 would remove all events. */
export async function refuseFutureTrim(
  log: TimedLog,
  exact: TrimOptions,
  ownNow: bigint,
): Promise<void> {
  if (isFutureTrim(exact, ownNow)) checkTrimTime(exact, (await logNow(log)) ?? ownNow)
}

/** Adds `oldestLeft` to the result of a trim by time. `findOldest` finds the oldest event before that time, even if it has expired. */
export async function withOldestLeft(
  result: TrimResult,
  findOldest: () => Promise<readonly LogEvent[]>,
): Promise<TrimResult> {
  if (result.heldBy !== undefined) return result
  try {
    const [oldest] = await findOldest()
    return oldest === undefined ? result : { ...result, oldestLeft: oldest.time }
  } catch (error) {
    // The caller cannot read that event either. After a close, though, a result would wrongly say that none is left.
    const codes = ['GOETHE_CORRUPT', 'GOETHE_FORBIDDEN'] as const
    if (!codes.some((code) => isGoetheError(error, code))) throw error
    return result
  }
}

/** Completes the response of a server. `time` is undefined unless the trim went by time. */
export function trimResultOf(
  log: Pick<BasicLogApi, 'read'>,
  topic: string,
  time: bigint | undefined,
  { lacksOldestLeft, ...result }: SentTrimResult,
): TrimResult | Promise<TrimResult> {
  if (!lacksOldestLeft || time === undefined) return result
  const oldest = { until: dateOf(time), limit: 1, consistency: 'linearizable' } as const
  return withOldestLeft(result, () => log.read(literally(topic), oldest).toArray())
}
