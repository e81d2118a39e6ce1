/**
 * Warns of *backfills*, events that arrived more than a day after their time, which retention will remove earlier after
 * an upgrade. Release 0.14 counted their age from their arrival, and this release counts it from their time.
 *
 * The upgrade counts as their arrival, so they stay for one more day. During that day, the log names their topics.
 */
import type { BasicLogApi } from '../api/api.js'
import type { LogEvent } from '../api/log-event.js'
import type { EventReader, ReadOptions } from '../api/read-api.js'
import { timeMin } from '../arguments/time-range.js'
import { dateOf, nanoseconds, nanosecondsPerMs } from '../clock.js'
import { isGoetheError } from '../errors.js'
import { arrivalKeptMs, futureTimeMsMax } from '../limits.js'
import { type OrderedReadOptions, logOrderKey } from '../read/exact-period.js'
import { literally } from '../read/star-topics.js'
import { type Span, higher } from '../time/places.js'
import { warn } from '../warnings/warn.js'

const dayNs = BigInt(arrivalKeptMs) * nanosecondsPerMs

export interface AgingTopic {
  readonly topic: string
  readonly ageMs: number
  read(options: ReadOptions): EventReader
}

export function agingTopic(
  log: Pick<BasicLogApi, 'read'>,
  topic: string,
  ageMs: number,
): AgingTopic {
  return { topic, ageMs, read: (options) => log.read(literally(topic), options) }
}

/**
 * Finds an event that has arrived more than a day after its time, so that an upgrade at this time lets it go that much
 * earlier. A `sample` has the first event of each day, by arrival and by time. It finds each backfill that a trim takes,
 * and each one that has a day of its own. The search in `all` events is quick only if this release stores them.
 */
export async function findBackfill(
  aging: AgingTopic,
  upgradedAt: bigint,
  among: 'sample' | 'all',
): Promise<LogEvent | undefined> {
  if (aging.ageMs <= 2 * arrivalKeptMs) return undefined
  const ids = {
    // Release 0.14 would remove the events before this id within a day after the upgrade's day.
    low: higher(upgradedAt + 2n * dayNs - BigInt(aging.ageMs) * nanosecondsPerMs, 1n),
    // Two clocks may differ a little. A far higher id comes from a wrong clock, and tells no arrival.
    high: upgradedAt + BigInt(futureTimeMsMax) * nanosecondsPerMs + 1n,
  }
  try {
    const byArrival = among === 'sample' ? await findByArrival(aging, ids) : undefined
    return byArrival ?? (await findByTime(aging, ids, among))
  } catch (error) {
    // Readers and `verify` report the damage.
    if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
    return undefined
  }
}

async function findByArrival({ read }: AgingTopic, ids: Span): Promise<LogEvent | undefined> {
  for (let from = ids.low; ;) {
    const [event] = await read({ from, limit: 1 }).toArray()
    if (event === undefined || event.id >= ids.high) return undefined
    if (isBackfill(event, ids)) return event
    from = nanoseconds(event.time) + dayNs + 1n
  }
}

async function findByTime(
  { read }: AgingTopic,
  ids: Span,
  among: 'sample' | 'all',
): Promise<LogEvent | undefined> {
  for (let since = dateOf(timeMin); ;) {
    const [first] = await read({ since, limit: 1, expired: true }).toArray()
    if (first === undefined || isBackfill(first, ids)) return first
    const dayEnd = nanoseconds(first.time) + dayNs
    if (dayEnd >= ids.high) return undefined
    since = dateOf(dayEnd)
    if (among === 'sample') continue
    const later = { since: first.time, until: since, from: higher(dayEnd, ids.low) }
    const inLogOrder: OrderedReadOptions = { ...later, [logOrderKey]: true }
    for await (const event of read(inLogOrder)) if (isBackfill(event, ids)) return event
  }
}

function isBackfill({ id, time }: LogEvent, { low, high }: Span): boolean {
  return id >= low && id < high && id > nanoseconds(time) + dayNs
}

/** Call it during the day after an upgrade, for a topic that has events out of order. */
export async function warnOfBackfill(
  log: object,
  aging: AgingTopic,
  upgradedAt: bigint,
): Promise<void> {
  const event = await findBackfill(aging, upgradedAt, 'all')
  if (event === undefined) return
  warn(
    'GOETHE_EXPIRED_BACKFILL',
    `Topic '${aging.topic}' has an event of ${event.time.toISOString()}, which arrived more than a day later. Retention now ` +
      `counts the age from an event's time, so it can remove such events earlier than release 0.14, beginning at ` +
      `${dateOf(upgradedAt + dayNs).toISOString()}. To keep them, raise or lift the topic's retention before then`,
    { scope: log, subject: aging.topic },
  )
}
