/**
 * Builds a histogram from what an engine can count. The options become one exact range and a grid of buckets, so no
 * engine knows periods or time zones. An engine counts in one of two ways:
 *
 * - It has totals for whole intervals of its index, and groups them by any grid. `countByIntervals` then reads the
 *   events of those intervals that the range or a bucket cuts.
 * - It counts between any two times, but only by a grid in UTC. `countByRuns` then asks once for each *run*, which
 *   is a series of equally wide buckets.
 */
import type { EventReader, ReadOptions, TopicSelector } from '../api/read-api.js'
import type { HistogramBucket } from '../api/topic-api.js'
import type { ExactHistogram } from '../arguments/histogram-options.js'
import { type CheckedSelector, checkSelector } from '../arguments/position.js'
import { msOfTime, nanosecondsPerMs, roundDown } from '../clock.js'
import { type BucketGrid, evenGrid, gridOf } from './bucket-grid.js'
import { timeMin } from '../arguments/time-range.js'

/** The offset of a zone takes microseconds to look up, so one run has about this many buckets. */
const runBucketsMax = 2048

/** The events with `from <= time < to`, and their buckets. Both times may be before 1970. */
export interface HistogramRange extends BucketGrid {
  readonly from: bigint
  readonly to: bigint
  /** The interval of the index. */
  readonly intervalNs: bigint
}

/** An engine's view of the topics of one histogram. */
export interface HistogramSource {
  /** It may answer in any order, and with several parts of a bucket, each with a `start` within that bucket. */
  count(range: HistogramRange): Promise<HistogramBucket[]>
  read(options: ReadOptions): EventReader
}

/** Throws ArgumentError for wrong arguments of `histogram`. */
export function checkHistogram(
  topics: TopicSelector,
  { since = timeMin, until, interval, timeZone }: ExactHistogram,
  indexIntervalMs: number,
): HistogramRange & { selector: CheckedSelector } {
  const intervalNs = idAt(indexIntervalMs)
  // This is later than any event.
  const end = roundUp(2n ** 63n, intervalNs)
  return {
    selector: checkSelector(topics),
    from: since,
    to: earlier(end, until ?? end),
    intervalNs,
    ...gridOf(interval, timeZone, indexIntervalMs),
  }
}

export async function countByIntervals(
  source: HistogramSource,
  range: HistogramRange,
): Promise<HistogramBucket[]> {
  const { from, to, intervalNs } = range
  if (from >= to) return []
  const stepMs = msOfTime(intervalNs)
  const firstMs = msOfTime(roundUp(from, intervalNs))
  const endMs = msOfTime(roundDown(to, intervalNs))
  // The start and the end of the whole intervals in a bucket.
  const wholeStart = (ms: number): number =>
    Math.max(firstMs, Math.ceil(range.bucketStart(ms) / stepMs) * stepMs)
  const wholeEnd = (ms: number): number =>
    Math.min(endMs, Math.floor(range.bucketEnd(ms) / stepMs) * stepMs)
  // Only the buckets of a time zone, whose `calendar` is 'zone', can end within an interval of the index.
  const isCut = (ms: number): boolean =>
    ms < firstMs || ms >= (range.calendar === 'zone' ? wholeEnd(ms) : endMs)
  // Each cut interval is a bucket of its own, so the index tells which of them have events.
  const parts = await source.count({
    ...range,
    from: roundDown(from, intervalNs),
    to: roundUp(to, intervalNs),
    bucketStart: (ms) => (isCut(ms) ? ms : wholeStart(ms)),
    bucketEnd: (ms) => (isCut(ms) ? ms + stepMs : wholeEnd(ms)),
  })
  const exact: HistogramBucket[] = []
  for (const part of parts) {
    const ms = part.start.getTime()
    if (!isCut(ms)) {
      exact.push(part)
      continue
    }
    const end = earlier(to, idAt(ms + stepMs))
    for (let since = later(from, idAt(ms)); since < end;) {
      const until = earlier(end, idAt(range.bucketEnd(msOfTime(since))))
      exact.push(await countEvents(source, since, until))
      since = until
    }
  }
  return sumUp(exact, range)
}

export async function countByRuns(
  source: HistogramSource,
  range: HistogramRange,
): Promise<HistogramBucket[]> {
  if (range.from >= range.to) return []
  if (range.calendar !== 'zone') return sumUp(await source.count(range), range)
  const period = { since: range.from, until: earlier(range.to, 2n ** 63n), limit: 1 }
  const [first] = await source.read(period).toArray()
  if (first === undefined) return []
  const [last = first] = await source.read({ reverse: true, ...period }).toArray()
  const lastMs = last.time.getTime()
  const runs: HistogramBucket[][] = []
  for (let startMs = range.bucketStart(first.time.getTime()); startMs <= lastMs;) {
    let endMs = range.bucketEnd(startMs)
    const widthMs = endMs - startMs
    const limitMs = Math.min(lastMs, startMs + runBucketsMax * widthMs)
    while (endMs <= limitMs && range.bucketEnd(endMs) === endMs + widthMs) endMs += widthMs
    const run = await source.count({
      from: later(range.from, idAt(startMs)),
      to: earlier(range.to, idAt(endMs)),
      intervalNs: idAt(commonDivisor(Math.abs(startMs), widthMs)),
      ...evenGrid(widthMs, startMs),
    })
    runs.push(run)
    startMs = endMs
    if (run.length > 0 || startMs > lastMs) continue
    // A single old event may leave centuries without any.
    const [next] = await source.read({ ...period, since: idAt(startMs) }).toArray()
    if (next === undefined) break
    startMs = range.bucketStart(next.time.getTime())
  }
  return sumUp(runs.flat(), range)
}

async function countEvents(
  source: HistogramSource,
  since: bigint,
  until: bigint,
): Promise<HistogramBucket> {
  const part = { start: new Date(msOfTime(since)), count: 0, bytes: 0 }
  for await (const events of source.read({ since, until }).batches()) {
    part.count += events.length
    for (const { payload } of events) part.bytes += payload.length
  }
  return part
}

function sumUp(parts: HistogramBucket[], grid: BucketGrid): HistogramBucket[] {
  const buckets: HistogramBucket[] = []
  for (const { start, count, bytes } of parts.sort(
    (a, b) => a.start.getTime() - b.start.getTime(),
  )) {
    const startMs = grid.bucketStart(start.getTime())
    const last = buckets.at(-1)
    if (last?.start.getTime() === startMs) {
      last.count += count
      last.bytes += bytes
    } else if (count > 0) buckets.push({ start: new Date(startMs), count, bytes })
  }
  return buckets
}

const idAt = (ms: number): bigint => BigInt(ms) * nanosecondsPerMs
const earlier = (a: bigint, b: bigint): bigint => (a < b ? a : b)
const later = (a: bigint, b: bigint): bigint => (a > b ? a : b)
const roundUp = (id: bigint, step: bigint): bigint => roundDown(id + step - 1n, step)
const commonDivisor = (a: number, b: number): number => (b === 0 ? a : commonDivisor(b, a % b))
