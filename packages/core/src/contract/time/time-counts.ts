import type { HistogramBucket } from '../api/topic-api.js'
import type { HistogramRange } from '../histogram/histogram.js'

/**
 * Adds up partial counts, such as those of single topics or intervals, to one count for each bucket of the histogram.
 */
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
