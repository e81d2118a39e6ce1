/** Bars that are narrower than the interval of the log's index. Sequences have no gaps, so they tell the counts. */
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
  readonly lastSequence: number
}

/** `seek` finds the first event at or after a time. Empty bars at both ends give a single one its scale. */
export async function fineBars(
  { beginMs, endMs, widthMs, lastSequence }: FineRange,
  seek: (timeMs: number) => Promise<Omit<EventPlace, 'id'> | null>,
): Promise<Bar[]> {
  const lastBar = Math.ceil(endMs / widthMs)
  const firstBar = Math.min(Math.floor(beginMs / widthMs) - 1, lastBar - barsMin)
  const bars: Bar[] = []
  let next = await seek(beginMs)
  const nextSequence = (): number => Math.min(next?.sequence ?? Infinity, lastSequence + 1)
  for (let bar = firstBar; bar <= lastBar; bar++) {
    const before = nextSequence()
    const untilMs = Math.min((bar + 1) * widthMs, endMs)
    if (next !== null && Date.parse(next.time) < untilMs) next = await seek(untilMs)
    bars.push({ start: new Date(bar * widthMs).toISOString(), count: nextSequence() - before })
  }
  return bars
}
