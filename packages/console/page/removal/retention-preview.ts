/** Finds what a new retention would remove at once. */
import { lastArrivalToAge, nearestTime, textOfTime } from '@goethe/core/internal'
import type { Retention, TopicDescription } from '../server/answers.js'
import { describeTopic } from '../server/describe-topic.js'
import { firstEvent } from '../server/first-event.js'
import { logNow } from '../server/log-time.js'
import type { RequestOptions } from '../server/request.js'
import { type Removal, removalOf, sequenceOfId, sequenceOfTime } from './removal.js'
import { endOfSize } from './size-limit.js'

export interface RetentionRemoval extends Removal {
  /** So many further events are too old, but stay for a while because they have just arrived. */
  readonly laterCount: number
  /** True if other old events stay behind a younger one. */
  readonly redacts: boolean
}

/** Resolves with null if there is no such topic. */
export async function previewRetention(
  topic: string,
  retention: Retention,
  options: RequestOptions,
): Promise<RetentionRemoval | null> {
  const [own, now] = await Promise.all([describeTopic(topic, options), logNow(options)])
  return own === undefined ? null : await removalBy(own, retention, now, options)
}

async function removalBy(
  description: TopicDescription,
  { ageMs, bytes, count }: Retention,
  now: bigint,
  options: RequestOptions,
): Promise<RetentionRemoval> {
  const { topic, last } = description
  const byCount = count === undefined ? 0 : last.sequence + 1 - count
  const [byTime, byArrival] =
    ageMs === undefined ? [0, 0] : await endsOfAge(topic, ageMs, now, options)
  const bySize = bytes === undefined ? { end: 0 } : await endOfSize(description, bytes, options)
  const exact = { end: Math.max(byCount, Math.min(byTime, byArrival)) }
  const wanted = bySize.end > exact.end ? bySize : exact
  const first = last.sequence + 1 - description.count
  const laterCount = Math.max(Math.min(byTime, last.sequence + 1) - Math.max(wanted.end, first), 0)
  const removal = await removalOf(description, { ...wanted, forcedEnd: bySize.end, now }, options)
  const firstKept = Math.max(byTime, wanted.end)
  const redacts =
    ageMs !== undefined &&
    firstKept < last.sequence &&
    (await hasOld(topic, firstKept, nearestTime(now - BigInt(ageMs) * 1_000_000n), options))
  return { laterCount, redacts, ...removal }
}

/** Whether an event from this sequence on is older than a time. */
async function hasOld(
  topic: string,
  sequence: number,
  time: bigint,
  options: RequestOptions,
): Promise<boolean> {
  const older = { topic, until: textOfTime(time), from: `seq:${sequence}@log` }
  return (await firstEvent(older, options)) !== undefined
}

/** The first event that is not older than an age, and the first one that has not been in the log for long enough. */
function endsOfAge(
  topic: string,
  ageMs: number,
  now: bigint,
  options: RequestOptions,
): Promise<[byTime: number, byArrival: number]> {
  const time = now - BigInt(ageMs) * 1_000_000n
  return Promise.all([
    sequenceOfTime(topic, nearestTime(time), options),
    sequenceOfId(topic, lastArrivalToAge(now, ageMs), options),
  ])
}
