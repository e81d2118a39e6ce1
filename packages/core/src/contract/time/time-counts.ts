import type { HistogramBucket } from '../api/topic-api.js'
import type { CheckedSelector } from '../arguments/position.js'
import type { HistogramRange } from '../histogram/histogram.js'
import type { TimeSource } from './time-source.js'

/** Counts whole intervals by the times of their events: the counts by ids, corrected by the totals. */
export async function countByTime(
  { byId, lists }: TimeSource,
  topics: CheckedSelector,
  range: HistogramRange,
): Promise<HistogramBucket[]> {
  const parts = await Promise.all([byId.count(topics, range), lists.totals(topics, range)])
  const buckets = new Map<number, HistogramBucket>()
  for (const { start, count, bytes } of parts.flat()) {
    const ms = range.bucketStart(start.getTime())
    const sum = buckets.get(ms) ?? { start: new Date(ms), count: 0, bytes: 0 }
    sum.count += count
    sum.bytes += bytes
    buckets.set(ms, sum)
  }
  for (const bucket of buckets.values()) bucket.bytes = Math.max(bucket.bytes, 0)
  return [...buckets.values()]
}
