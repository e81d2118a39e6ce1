import { useEffect, useState } from 'preact/hooks'
import { useAnswer } from '../parts/use-answer.js'
import type { Bucket, EventPlace } from '../server/answers.js'
import { indexInterval } from '../server/index-interval.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import { barWidth } from './bar-width.js'
import { type Bar, fineBars, fineWidthMs } from './fine-bars.js'

export interface ChartRange {
  readonly topic: string
  readonly from: string | undefined
  readonly to: string | undefined
  /** The first and the last event of the topic. */
  readonly first: EventPlace
  readonly last: EventPlace
}

interface Bars {
  readonly bars?: readonly Bar[] | undefined
  readonly problem?: string | undefined
}

/** Counts events over time: by the log's index, or more finely for a short span. */
export function useBars({ topic, from, to, first, last }: ChartRange): Bars {
  const seekPath = (at: string): string => pathOf(['v1', 'topics', topic, 'seek'], { at })
  // Only the server knows all forms of a time, so the events at both ends give the span.
  const begin = useAnswer<Found>(from ? seekPath(from) : undefined)
  const end = useAnswer<Found>(to ? seekPath(to) : undefined)
  const behind = end.result?.event
  const lastSequence = behind ? behind.sequence - 1 : last.sequence
  const beforeEnd = useAnswer<Found>(
    behind ? seekPath(`seq:${Math.max(lastSequence, 1)}`) : undefined,
  )
  const firstShown = from ? begin.result?.event : first
  const lastShown = !to || behind === null ? last : beforeEnd.result?.event
  const isKnown = firstShown !== undefined && lastShown !== undefined
  const beginMs = Date.parse((firstShown ?? last).time)
  const endMs = Date.parse((lastShown ?? last).time) + 1
  const widthMs = fineWidthMs(endMs - beginMs, indexInterval.value)
  const interval = barWidth(endMs - beginMs, indexInterval.value)
  const coarse = useAnswer<{ buckets: Bucket[] }>(
    isKnown && widthMs === undefined
      ? pathOf(['v1', 'topics', topic, 'histogram'], { from, to, interval })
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
  if (!isKnown) return { problem: begin.problem ?? end.problem ?? beforeEnd.problem }
  return widthMs === undefined ? { bars: coarse.result?.buckets, problem: coarse.problem } : fine
}

interface Found {
  readonly event: EventPlace | null
}
