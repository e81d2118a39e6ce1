import type { JSX } from 'preact'
import { Empty, Problem } from '../parts/notice.js'
import { QueryField } from '../parts/query-field.js'
import { linkTo, route } from '../parts/route.js'
import { NoScope, ScopeChoice, chosenSelector } from '../parts/scope.js'
import { zone } from '../parts/time.js'
import { useAnswer } from '../parts/use-answer.js'
import { pathOf } from '../server/path.js'
import { ScheduledEvents } from './scheduled-events.js'
import { readScheduled } from './scheduled-page.js'

const refreshMs = 2000

/** The scheduled events, the next one first. */
export function ScheduledList(): JSX.Element {
  zone.use()
  const { topic, key, after, in: scope } = route.use().query
  const selector = topic === undefined ? chosenSelector() : { topic }
  const { result, problem } = useAnswer(
    selector && pathOf(['v1', 'scheduled'], { ...selector, key, after }),
    {
      load: (_, options) => readScheduled({ ...selector, key, after }, options),
      everyMs: refreshMs,
      isCostly: key !== undefined,
    },
  )
  const events = result?.events ?? []
  return (
    <main>
      <header class="title">
        <h1>Scheduled</h1>
        <div class="actions">
          {topic === undefined && <ScopeChoice />}
          <QueryField name="key" label="Key" hint="Part of a key" />
          <QueryField name="topic" label="Topic" hint="Name of a topic" />
        </div>
      </header>
      <Problem text={problem} />
      <ScheduledEvents events={events} />
      {selector === undefined && <NoScope />}
      {result !== undefined && events.length === 0 && (
        <Empty>
          {key === undefined
            ? `There are no ${after === undefined ? '' : 'later '}scheduled events.`
            : `The search has found no such key${result.next === undefined ? '' : ' so far'}.`}
        </Empty>
      )}
      <p class="actions">
        {after !== undefined && (
          <a href={linkTo(['scheduled'], { in: scope, topic, key })}>First events</a>
        )}
        {result?.next !== undefined && (
          <a href={linkTo(['scheduled'], { in: scope, topic, key, after: result.next })}>
            {key === undefined ? 'Later events' : 'Search later events'}
          </a>
        )}
      </p>
    </main>
  )
}
