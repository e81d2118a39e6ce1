import type { JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import { Problem } from '../parts/notice.js'
import { countText, plural } from '../parts/quantity.js'
import { changeQuery } from '../parts/route.js'
import { TimeChart } from '../parts/time-chart.js'
import { timeText } from '../parts/time.js'
import { useHeld } from '../parts/use-held.js'
import type { EventFilter } from './event-filter.js'
import { type ChartRange, useBars } from './use-bars.js'

interface ActivityProps extends ChartRange {
  readonly filter: EventFilter
  /** Changes with the topic's events. */
  readonly version: string | undefined
}

/** Events over time. Drag over the chart to choose a range, or click to go to a time. */
export function Activity({ filter, version, ...range }: ActivityProps): JSX.Element {
  const { from, to, type, tags } = filter
  // New bars would end a drag.
  const [isDragging, setIsDragging] = useState(false)
  const shownVersion = useHeld(version, isDragging)
  const { bars: buckets, problem, barMs = 0, isForcedToUtc } = useBars(range, shownVersion)
  const points = useMemo(
    () =>
      (buckets ?? []).map(({ start, count }) => ({ time: Date.parse(start) / 1000, value: count })),
    [buckets],
  )
  const total = points.reduce((sum, { value }) => sum + value, 0)
  const most = buckets?.reduce((one, other) => (other.count > one.count ? other : one), buckets[0]!)
  const counts =
    most === undefined || total === 0
      ? 'No events'
      : `${plural(total, 'event')}, with a peak of ${countText(most.count)} at ${timeText(most.start)}`
  // The log counts events only by their times.
  const isWider = type !== undefined || tags.length > 0
  const label = isWider ? `The chart ignores Type and Tags. Without them: ${counts}` : counts
  return (
    <figure
      class="activity"
      onPointerDown={() => setIsDragging(true)}
      onPointerUp={() => setIsDragging(false)}
      onPointerLeave={() => setIsDragging(false)}
    >
      <Problem text={problem} />
      {points.length > 0 && (
        <TimeChart
          barSeconds={barMs / 1000}
          points={points}
          label={label}
          onRange={(first, last) => {
            showStored({
              ...(first !== undefined && { from: dateText(first) }),
              ...(last !== undefined && { to: dateText(Math.ceil(last)) }),
              at: undefined,
            })
          }}
          onTime={(time) => {
            showStored({ at: dateText(time) })
          }}
        />
      )}
      <figcaption>
        {buckets && label}
        {buckets &&
          isForcedToUtc &&
          '. The bars follow UTC, because the interval of the index is over an hour.'}
        {buckets &&
          (range.sincePlace ?? range.untilPlace) &&
          '. It counts all events that share their time with From or To.'}
        {(from !== undefined || to !== undefined) && (
          <button
            type="button"
            onClick={() => {
              showStored({ from: undefined, to: undefined })
            }}
          >
            All times
          </button>
        )}
      </figcaption>
    </figure>
  )
}

function showStored(positions: Readonly<Record<string, string | undefined>>): void {
  changeQuery({ ...positions, page: undefined, live: undefined })
}

function dateText(seconds: number): string {
  return new Date(seconds * 1000).toISOString().replace(/\.\d+/, '')
}
