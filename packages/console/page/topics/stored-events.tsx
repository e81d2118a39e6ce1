import type { JSX } from 'preact'
import { Empty, Problem } from '../parts/notice.js'
import type { EventFilter } from './event-filter.js'
import type { Side } from './event-pages.js'
import { EventTable } from './event-table.js'
import type { Pages } from './use-pages.js'

const titles = {
  newest: { above: 'Newer', below: 'Older' },
  oldest: { above: 'Earlier', below: 'Later' },
}

/** One page of events, between the buttons that lead to its neighbours. */
export function StoredEvents({
  filter,
  pages,
}: {
  filter: EventFilter
  pages: Pages
}): JSX.Element {
  const { result, problem, isLoading, turn } = pages
  const pager = (side: Side): JSX.Element | false =>
    result?.[side] !== undefined && (
      <p class={`pager ${side}`}>
        <button type="button" onClick={() => turn(side)}>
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
      {result?.events.length === 0 && <Empty>There are no such events.</Empty>}
      {result !== undefined && result.events.length > 0 && (
        <EventTable
          events={result.events}
          caption="Events"
          topic={filter.topic}
          marked={result.marked?.id}
        />
      )}
      {pager('below')}
    </div>
  )
}
