import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Problem } from '../parts/notice.js'
import { changeQuery, route } from '../parts/route.js'
import type { Answer } from '../parts/use-answer.js'
import { useLast } from '../parts/use-last.js'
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
  /** In one topic: a text that changes with its events, and the lowest id that they can have. */
  readonly version?: string | undefined
  readonly firstId?: bigint
}

const noPositions = { from: undefined, to: undefined, at: undefined, page: undefined }

/** Events with a filter, a page at a time, or live. */
export function EventView({ filter, period, version, firstId }: EventViewProps): JSX.Element {
  const isLive = Boolean(route.use().query['live'])
  // New events must not push away the one that the user is reading.
  const [hasDetails, setHasDetails] = useState(false)
  const shownVersion = useLast(hasDetails ? undefined : version)
  const read = period.result && {
    ...filter,
    ...period.result,
    since: period.result.since ?? beginOfTime,
  }
  const page = usePage(isLive ? undefined : read, filter.at, shownVersion)
  const reload = (): void => {
    period.reload()
    page.reload()
  }
  return (
    <section aria-label="Events">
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
        <LiveEvents key={JSON.stringify(filter)} filter={filter} firstId={firstId} />
      ) : (
        <StoredEvents filter={filter} page={page} onDetails={setHasDetails} />
      )}
    </section>
  )
}
