import type { JSX } from 'preact'
import { Problem } from '../parts/notice.js'
import { changeQuery, route } from '../parts/route.js'
import type { Answer } from '../parts/use-answer.js'
import { useReading } from '../parts/use-reading.js'
import { beginOfTime } from '../server/places.js'
import { CopyMenu } from './copy-menu.js'
import type { EventFilter, Period } from './event-filter.js'
import { FilterForm } from './filter-form.js'
import { LiveEvents } from './live-events.js'
import { StoredEvents } from './stored-events.js'
import { usePage } from './use-page.js'

interface EventViewProps {
  readonly filter: EventFilter
  readonly period: Answer<Period>
  /** A text that changes with the events. */
  readonly version: string | undefined
  /** True if there is no such topic, so that only the live view can have events. */
  readonly isMissing?: boolean
}

const noPositions = { from: undefined, to: undefined, at: undefined, page: undefined }

/** Events with a filter, a page at a time, or live. */
export function EventView({ filter, period, version, isMissing }: EventViewProps): JSX.Element {
  const isLive = Boolean(route.use().query['live'])
  const { ref, isReading } = useReading()
  const read = period.result && {
    ...filter,
    ...period.result,
    since: period.result.since ?? beginOfTime,
    expired: true as const,
  }
  const page = usePage(isLive || isMissing ? undefined : read, filter.at, { version, isReading })
  const reload = (): void => {
    period.reload()
    page.reload()
  }
  return (
    <section ref={ref} aria-label="Events">
      <div class="toolbar">
        <FilterForm filter={filter} onRepeat={reload} />
        <button
          type="button"
          aria-pressed={isLive}
          onClick={() => changeQuery({ ...noPositions, live: isLive ? undefined : 'yes' })}
        >
          Live
        </button>
        {!isLive && <CopyMenu read={read} page={page.result} />}
      </div>
      <Problem text={period.problem} />
      {isLive ? (
        <LiveEvents key={JSON.stringify(filter)} filter={filter} isReading={isReading} />
      ) : (
        <StoredEvents filter={filter} page={page} />
      )}
    </section>
  )
}
