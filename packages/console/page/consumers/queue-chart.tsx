import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { plural } from '../parts/quantity.js'
import { type ChartPoint, TimeChart } from '../parts/time-chart.js'
import type { Cursor } from '../server/answers.js'
import { isPlain } from '../server/cursors.js'

/** Older samples go. */
const samplesMax = 900

/** Shows whether the queue grows or shrinks. It appears once the number of waiting jobs has changed. */
export function QueueChart({ cursor }: { cursor: Cursor }): JSX.Element | null {
  const [points, setPoints] = useState<readonly ChartPoint[]>([])
  const value = cursor.waiting
  const noun = isPlain(cursor) ? 'uncommitted event' : 'waiting job'
  useEffect(() => {
    setPoints((earlier) => [...earlier, { time: Date.now() / 1000, value }].slice(-samplesMax))
  }, [cursor])
  if (points.every((point) => point.value === points[0]!.value)) return null
  return (
    <figure>
      <TimeChart points={points} label={plural(value, noun)} />
      <figcaption>The {noun}s since you opened this page</figcaption>
    </figure>
  )
}
