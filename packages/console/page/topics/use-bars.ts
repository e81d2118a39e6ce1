import { barWidth, lengthMsOf } from '../parts/bar-width.js'
import { zone } from '../parts/time.js'
import { useAnswer } from '../parts/use-answer.js'
import type { Bucket, EventPage, EventPlace } from '../server/answers.js'
import { indexInterval } from '../server/index-interval.js'
import { type QueryParameters, pathOf } from '../server/path.js'
import { beginOfTime } from '../server/places.js'
import { type RequestOptions, ServerError, call } from '../server/request.js'
import type { Period } from './event-filter.js'
import { type Bar, countedBars, fineBars, fineWidthMs } from './fine-bars.js'

export interface ChartRange extends Period {
  readonly topic: string
}

interface Bars {
  readonly bars: readonly Bar[]
  readonly barMs: number
}

interface Chart extends Partial<Bars> {
  readonly problem: string | undefined
  /** True if the bars cannot follow the chosen zone. */
  readonly isForcedToUtc: boolean
}

/** With a wider interval of its time index, the server counts only in UTC. */
const zonedIndexMsMax = 3_600_000

/** To count within an interval of its index, the server reads the events. */
const countedEventsMax = 20_000

/** An id of the year 2116. */
const unusedId = 2n ** 62n

/** Counts events over time: by the log's time index, or more finely for a short span. */
export function useBars(range: ChartRange, version: string | undefined): Chart {
  const chosenZone = zone.use()
  const timeZone = indexInterval.value > zonedIndexMsMax ? 'UTC' : chosenZone
  const { result, problem } = useAnswer<Bars>(JSON.stringify([range, timeZone]), {
    load: (_key, options) => loadBars(range, timeZone, options),
    version,
  })
  const isForcedToUtc = timeZone !== chosenZone && (result?.barMs ?? 0) > zonedIndexMsMax
  return { ...result, problem, isForcedToUtc }
}

async function loadBars(
  { topic, since, until }: ChartRange,
  timeZone: string,
  options: RequestOptions,
): Promise<Bars> {
  const ask = <Answer>(route: string, parameters: QueryParameters): Promise<Answer> =>
    call(pathOf(['v1', 'topics', topic, route], parameters), options)
  const firstOf = async (more: QueryParameters): Promise<EventPlace | undefined> =>
    (await ask<EventPage>('events', { since: since ?? beginOfTime, until, limit: 1, ...more }))
      .events[0]
  const histogram = async (parameters: QueryParameters): Promise<Bucket[]> =>
    (await ask<{ buckets: Bucket[] }>('histogram', parameters)).buckets
  // Only the server knows all forms of a time, so the events at both ends give the span.
  const [first, last] = await Promise.all([firstOf({}), firstOf({ reverse: true })])
  if (first === undefined || last === undefined) return { bars: [], barMs: indexInterval.value }
  const [beginMs, endMs] = [Date.parse(first.time), Date.parse(last.time) + 1]
  // This is undefined if the intervals of the time index give enough bars. Narrower bars come from seeks if the events
  // are in order, because differences of sequences are then counts. Otherwise each bar needs a count of its own.
  const widthMs = fineWidthMs(endMs - beginMs, indexInterval.value)
  if (widthMs !== undefined && (await isInOrder(firstOf({ from: `after:${unusedId}` })))) {
    const seek = async (timeMs: number): Promise<EventPlace | null> => {
      if (timeMs === beginMs) return first
      const at = new Date(timeMs).toISOString()
      return (await ask<{ event: EventPlace | null }>('seek', { at })).event
    }
    const bars = await fineBars({ beginMs, endMs, widthMs, lastSequence: last.sequence }, seek)
    return { bars, barMs: widthMs }
  }
  const interval = barWidth(endMs - beginMs, indexInterval.value)
  const buckets = await histogram({ since, until, interval, timeZone })
  if (widthMs === undefined || countOf(buckets) > countedEventsMax)
    return { bars: buckets, barMs: lengthMsOf(interval) }
  // `from` and `to` narrow the period of a histogram.
  const count = async (from: string, to: string): Promise<number> =>
    countOf(await histogram({ since, until, from, to }))
  return { bars: await countedBars({ beginMs, endMs, widthMs }, count), barMs: widthMs }
}

/**
 * Tells whether the topic's events are in the order of their times. A read by time refuses to continue after an unknown
 * id only if they are not.
 */
async function isInOrder(pageAfterUnusedId: Promise<unknown>): Promise<boolean> {
  try {
    await pageAfterUnusedId
    return true
  } catch (error) {
    if (error instanceof ServerError && error.code === 'GOETHE_CONFLICT') return false
    throw error
  }
}

function countOf(buckets: readonly Bucket[]): number {
  return buckets.reduce((sum, { count }) => sum + count, 0)
}
