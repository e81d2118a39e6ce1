import { useEffect, useState } from 'preact/hooks'
import { zone } from '../parts/time.js'
import { useAnswer } from '../parts/use-answer.js'
import type { Bucket, EventPlace } from '../server/answers.js'
import { indexInterval } from '../server/index-interval.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import { barWidth, lengthMsOf } from './bar-width.js'
import type { Period } from './event-filter.js'
import { type Bar, fineBars, fineWidthMs } from './fine-bars.js'

export interface ChartRange extends Period {
  readonly topic: string
  /** The first and the last event of the topic. */
  readonly first: EventPlace
  readonly last: EventPlace
}

interface Bars {
  readonly bars?: readonly Bar[] | undefined
  readonly problem?: string | undefined
}

interface Chart extends Bars {
  readonly barMs: number
  /** True if the bars cannot follow the chosen zone. */
  readonly isForcedToUtc: boolean
}

/** With a wider interval of its index, the server counts only in UTC. */
const zonedIndexMsMax = 3_600_000

/** Counts events over time: by the log's index, or more finely for a short span. */
export function useBars({ topic, since, until, first, last }: ChartRange): Chart {
  const seekPath = (at: string): string => pathOf(['v1', 'topics', topic, 'seek'], { at })
  // Only the server knows all forms of a time, so the events at both ends give the span.
  const begin = useAnswer<Found>(since ? seekPath(since) : undefined)
  const end = useAnswer<Found>(until ? seekPath(until) : undefined)
  const behind = end.result?.event
  const lastSequence = behind ? behind.sequence - 1 : last.sequence
  const beforeEnd = useAnswer<Found>(
    behind ? seekPath(`seq:${Math.max(lastSequence, 1)}`) : undefined,
  )
  const firstShown = since ? begin.result?.event : first
  const lastShown = !until || behind === null ? last : beforeEnd.result?.event
  const isKnown = firstShown !== undefined && lastShown !== undefined
  const beginMs = Date.parse((firstShown ?? last).time)
  const endMs = Date.parse((lastShown ?? last).time) + 1
  const widthMs = fineWidthMs(endMs - beginMs, indexInterval.value)
  const interval = barWidth(endMs - beginMs, indexInterval.value)
  const barMs = widthMs ?? lengthMsOf(interval)
  const chosenZone = zone.use()
  const timeZone = indexInterval.value > zonedIndexMsMax ? 'UTC' : chosenZone
  const scale = { barMs, isForcedToUtc: timeZone !== chosenZone && barMs > zonedIndexMsMax }
  const coarse = useAnswer<{ buckets: Bucket[] }>(
    isKnown && widthMs === undefined
      ? pathOf(['v1', 'topics', topic, 'histogram'], { since, until, interval, timeZone })
      : undefined,
  )
  const [fine, setFine] = useState<Bars>({})
  useEffect(() => {
    if (!isKnown || widthMs === undefined) return undefined
    const ending = new AbortController()
    const { signal } = ending
    const seek = async (timeMs: number): Promise<Found['event']> => {
      if (timeMs === beginMs) return firstShown
      return (await call<Found>(seekPath(new Date(timeMs).toISOString()), { signal })).event
    }
    fineBars({ beginMs, endMs, widthMs, lastSequence }, seek).then(
      (bars) => signal.aborted || setFine({ bars }),
      (error: Error) => signal.aborted || setFine({ problem: error.message }),
    )
    return () => {
      ending.abort()
    }
    // Not for each new event: on a slow connection, the count would never end.
  }, [isKnown, firstShown?.id, behind && lastShown?.id, widthMs])
  if (!isKnown) return { ...scale, problem: begin.problem ?? end.problem ?? beforeEnd.problem }
  if (widthMs !== undefined) return { ...scale, ...fine }
  return { ...scale, bars: coarse.result?.buckets, problem: coarse.problem }
}

interface Found {
  readonly event: EventPlace | null
}
