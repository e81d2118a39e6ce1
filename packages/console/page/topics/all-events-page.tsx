import type { JSX } from 'preact'
import { route } from '../parts/route.js'
import { NoScope, ScopeChoice, chosenSelector } from '../parts/scope.js'
import type { Selector } from '../parts/selector.js'
import { useAnswer } from '../parts/use-answer.js'
import type { LogStatus } from '../server/answers.js'
import { filterOf } from './event-filter.js'
import { EventView } from './event-view.js'
import { usePeriod } from './period.js'
import { useRemovals } from './use-removals.js'

const refreshMs = 5000

/** The events of all topics, or of those that the user may read. */
export function AllEventsPage(): JSX.Element {
  route.use()
  const selector = chosenSelector()
  return (
    <main>
      <header class="title">
        <h1>All events</h1>
        <ScopeChoice />
      </header>
      {selector ? <Events selector={selector} /> : <NoScope />}
    </main>
  )
}

function Events({ selector }: { selector: Selector }): JSX.Element {
  const filter = filterOf(selector, route.use().query)
  const status = useAnswer<LogStatus>('v1/status', { everyMs: refreshMs }).result
  const version = `${status?.lastId} ${useRemovals(selector, refreshMs)}`
  return <EventView filter={filter} period={usePeriod(filter)} version={version} />
}
