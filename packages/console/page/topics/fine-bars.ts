/** Counts events for chart bars that are narrower than the interval of the log's time index. */
import type { EventPlace } from '../server/answers.js'

export interface Bar {
  readonly start: string
  readonly count: number
}

/** Each bar with events costs a request. */
const barsMax = 30
const barsMin = 12
const widthsSeconds = [1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600, 7200, 21_600, 43_200, 86_400]

/** Undefined if the index gives enough bars for this span. */
export function fineWidthMs(spanMs: number, indexMs: number): number | undefined {
  const widthsMs = widthsSeconds.map((seconds) => seconds * 1000)
  return widthsMs.find((widthMs) => widthMs < indexMs && spanMs <= barsMax * widthMs)
}

export interface FineRange {
  readonly beginMs: number
  /** Exclusive. */
  readonly endMs: number
  readonly widthMs: number
}

/** For events in order, whose sequences tell the counts. `seek` finds the first event at or after a time. */
export async function fineBars(
  range: FineRange & { readonly lastSequence: number },
  seek: (timeMs: number) => Promise<Omit<EventPlace, 'id'> | null>,
): Promise<Bar[]> {
  const { beginMs, endMs, widthMs, lastSequence } = range
  const bars: Bar[] = []
  let next = await seek(beginMs)
  const nextSequence = (): number => Math.min(next?.sequence ?? Infinity, lastSequence + 1)
  for (const startMs of startsOf(range)) {
    const before = nextSequence()
    const untilMs = Math.min(startMs + widthMs, endMs)
    if (next !== null && Date.parse(next.time) < untilMs) next = await seek(untilMs)
    bars.push({ start: new Date(startMs).toISOString(), count: nextSequence() - before })
  }
  return bars
}

/** For events in any order. `count` counts those from one time to before another. */
export function countedBars(
  range: FineRange,
  count: (from: string, to: string) => Promise<number>,
): Promise<Bar[]> {
  const { beginMs, endMs, widthMs } = range
  return Promise.all(
    startsOf(range).map(async (startMs) => {
      const start = new Date(startMs).toISOString()
      const isEmpty = startMs + widthMs <= beginMs || startMs >= endMs
      return {
        start,
        count: isEmpty ? 0 : await count(start, new Date(startMs + widthMs).toISOString()),
      }
    }),
  )
}

/** Empty bars at both ends give a single one its scale. */
function startsOf({ beginMs, endMs, widthMs }: FineRange): number[] {
  const lastBar = Math.ceil(endMs / widthMs)
  const firstBar = Math.min(Math.floor(beginMs / widthMs) - 1, lastBar - barsMin)
  return Array.from({ length: lastBar - firstBar + 1 }, (_, at) => (firstBar + at) * widthMs)
}
