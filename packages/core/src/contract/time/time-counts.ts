/** The counts that a histogram needs beyond those of an engine's index. */
import type { EventReader, ReadOptions } from '../api/read-api.js'
import type { HistogramBucket } from '../api/topic-api.js'
import type { CheckedSelector } from '../arguments/position.js'
import { hidesLetters, originOf, skipsLettersOf } from '../format/dead-letter-origin.js'
import type { HistogramRange } from '../histogram/histogram.js'
import { lower } from './places.js'

/**
 * Counts whole intervals without each `isUnaskedLetter`. An index cannot tell those from the other events of their
 * topic, so `count` leaves these topics out, and `read` finds their other events.
 */
export async function countWithoutLetters(
  topics: CheckedSelector,
  range: HistogramRange,
  count: (topics: CheckedSelector) => Promise<HistogramBucket[]>,
  read: (topic: string, period: ReadOptions) => EventReader,
): Promise<HistogramBucket[]> {
  if (topics.type === 'topic' || !hidesLetters(topics)) return await count(topics)
  const letterTopics = new Set<string>()
  const matches = (topic: string): boolean => {
    if (!skipsLettersOf(topics, topic)) return topics.matches(topic)
    letterTopics.add(topic)
    return false
  }
  let parts = await count({ ...topics, matches })
  const period = { since: range.from, until: lower(range.to, 2n ** 63n) }
  for (const topic of letterTopics) {
    for await (const events of read(topic, period).batches()) {
      const others = events
        .filter((event) => originOf(event) === undefined)
        .map(({ time, payload }) => ({ start: time, count: 1, bytes: payload.length }))
      if (others.length > 0) parts = joinParts([...parts, ...others], range)
    }
  }
  return parts
}

/** One part for each bucket of the range. */
export function joinParts(
  parts: readonly HistogramBucket[],
  range: HistogramRange,
): HistogramBucket[] {
  const buckets = new Map<number, HistogramBucket>()
  for (const { start, count, bytes } of parts) {
    const ms = range.bucketStart(start.getTime())
    const sum = buckets.get(ms) ?? { start: new Date(ms), count: 0, bytes: 0 }
    sum.count += count
    sum.bytes += bytes
    buckets.set(ms, sum)
  }
  for (const bucket of buckets.values()) bucket.bytes = Math.max(bucket.bytes, 0)
  return [...buckets.values()]
}
