import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import { Problem } from '../parts/notice.js'
import { countText, plural } from '../parts/quantity.js'
import { changeQuery, route } from '../parts/route.js'
import { TimeChart } from '../parts/time-chart.js'
import { timeText } from '../parts/time.js'
import { type ChartRange, useBars } from './use-bars.js'

/** Events over time. Drag over the chart to choose a range, or click to go to a time. */
export function Activity(range: ChartRange): JSX.Element {
  const { from, to } = route.use().query
  const { bars: buckets, problem, barMs = 0, isForcedToUtc } = useBars(range)
  const points = useMemo(
    () =>
      (buckets ?? []).map(({ start, count }) => ({ time: Date.parse(start) / 1000, value: count })),
    [buckets],
  )
  const total = points.reduce((sum, { value }) => sum + value, 0)
  const most = buckets?.reduce((one, other) => (other.count > one.count ? other : one), buckets[0]!)
  const label =
    most === undefined || total === 0
      ? 'No events'
      : `${plural(total, 'event')}, with a peak of ${countText(most.count)} at ${timeText(most.start)}`
  return (
    <figure class="activity">
      <Problem text={problem} />
      {points.length > 0 && (
        <TimeChart
          barSeconds={barMs / 1000}
          points={points}
          label={label}
          onRange={(first, last) => {
            changeQuery({ from: dateText(first), to: dateText(last), at: undefined })
          }}
          onTime={(time) => {
            changeQuery({ at: dateText(time) })
          }}
        />
      )}
      <figcaption>
        {buckets && label}
        {buckets &&
          isForcedToUtc &&
          '. The bars follow UTC, because the interval of the index is over an hour.'}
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

function dateText(seconds: number): string {
  return new Date(seconds * 1000).toISOString().replace(/\.\d+/, '')
}
