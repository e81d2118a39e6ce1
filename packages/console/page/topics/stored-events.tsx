import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import { Empty, Problem } from '../parts/notice.js'
import type { Answer } from '../parts/use-answer.js'
import type { EventFilter } from './event-filter.js'
import type { Page, Side } from './event-pages.js'
import { EventTable } from './event-table.js'
import { rowsOf } from './timeline.js'
import { turnTo } from './use-page.js'

interface StoredEventsProps {
  readonly filter: EventFilter
  readonly page: Answer<Page>
}

const titles = {
  newest: { above: 'Newer', below: 'Older' },
  oldest: { above: 'Earlier', below: 'Later' },
}

/** One page of events, between the buttons that lead to its neighbours. */
export function StoredEvents({ filter, page }: StoredEventsProps): JSX.Element {
  const { result, problem, isLoading } = page
  const events = useMemo(() => rowsOf(result?.found ?? []), [result])
  const pager = (side: Side): JSX.Element | false =>
    result?.[side] !== undefined && (
      <p class={`pager ${side}`}>
        <button type="button" onClick={() => turnTo(side, result[side]!)}>
          {titles[filter.order][side]}
        </button>
      </p>
    )
  return (
    <div aria-busy={isLoading}>
      <Problem text={problem} />
      {result?.marked && result.note && (
        <p class="notice" role="status">
          {result.note}
        </p>
      )}
      {pager('above')}
      {result !== undefined && events.length === 0 && <Empty>{emptyText(result, filter)}</Empty>}
      {result !== undefined && events.length > 0 && (
        <EventTable
          events={events}
          caption="Events"
          topic={filter.topic}
          marked={result.marked?.id}
        />
      )}
      {pager('below')}
    </div>
  )
}

function emptyText({ above, below }: Page, { order }: EventFilter): string {
  return above && !below
    ? `There are no ${titles[order].below.toLowerCase()} events. This page is beyond the last one.`
    : 'There are no such events.'
}
