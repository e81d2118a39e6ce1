import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import { Problem } from '../parts/notice.js'
import { countText, plural } from '../parts/quantity.js'
import { changeQuery } from '../parts/route.js'
import { TimeChart } from '../parts/time-chart.js'
import { timeText, zone } from '../parts/time.js'
import { useAnswer } from '../parts/use-answer.js'
import type { Bucket } from '../server/answers.js'
import { pathOf } from '../server/path.js'
import { indexInterval } from '../server/index-interval.js'
import { barWidth } from './bar-width.js'

interface ActivityProps {
  readonly topic: string
  readonly from: string | undefined
  readonly to: string | undefined
  /** The range of all events, in UNIX milliseconds. */
  readonly firstMs: number
  readonly lastMs: number
}

/** Events over time. Drag over the chart to choose a range, or click to go to a time. */
export function Activity({ topic, from, to, firstMs, lastMs }: ActivityProps): JSX.Element {
  zone.use()
  const [beginMs, endMs] = [dateMs(from) ?? firstMs, dateMs(to) ?? lastMs]
  const interval = barWidth(endMs - beginMs, indexInterval.value)
  const { result, problem } = useAnswer<{ buckets: Bucket[] }>(
    pathOf(['v1', 'topics', topic, 'histogram'], { from, to, interval }),
  )
  const buckets = result?.buckets
  const points = useMemo(
    () =>
      (buckets ?? []).map(({ start, count }) => ({ time: Date.parse(start) / 1000, value: count })),
    [buckets],
  )
  const total = points.reduce((sum, { value }) => sum + value, 0)
  const most = buckets?.reduce((one, other) => (other.count > one.count ? other : one), buckets[0]!)
  const label =
    most === undefined
      ? 'No events'
      : `${plural(total, 'event')}, with a peak of ${countText(most.count)} at ${timeText(most.start)}`
  return (
    <figure class="activity">
      <Problem text={problem} />
      {points.length > 1 && (
        <TimeChart
          kind="bars"
          points={points}
          label={label}
          onRange={(first, last) => {
            changeQuery({ from: dateText(first), to: dateText(last) })
          }}
          onTime={(time) => {
            changeQuery({ from: dateText(time), to: undefined, order: 'oldest' })
          }}
        />
      )}
      <figcaption>
        {label}
        {(from !== undefined || to !== undefined) && (
          <button
            type="button"
            onClick={() => {
              changeQuery({ from: undefined, to: undefined })
            }}
          >
            All times
          </button>
        )}
      </figcaption>
    </figure>
  )
}

function dateMs(text: string | undefined): number | undefined {
  const ms = text === undefined ? NaN : Date.parse(text)
  return Number.isNaN(ms) ? undefined : ms
}

function dateText(seconds: number): string {
  return new Date(seconds * 1000).toISOString().replace(/\.\d+/, '')
}
