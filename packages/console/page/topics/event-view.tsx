import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { CopyButton } from '../parts/copy-button.js'
import { Empty, Problem } from '../parts/notice.js'
import { changeQuery } from '../parts/route.js'
import { zone } from '../parts/time.js'
import { typedPosition } from '../parts/typed-position.js'
import { useAnswer } from '../parts/use-answer.js'
import type { EventPage } from '../server/answers.js'
import { token } from '../server/token.js'
import { curlCommand, goetheCommand, typeScriptCode } from './commands.js'
import { type EventFilter, eventsPath } from './event-filter.js'
import { EventTable } from './event-table.js'
import { LiveEvents } from './live-events.js'
import { textOfTags } from './tag-list.js'
import { readTimeline } from './timeline.js'

const pageSize = 100

/** Events with a filter, a page at a time, or live. */
export function EventView({ filter }: { filter: EventFilter }): JSX.Element {
  const [isLive, setIsLive] = useState(false)
  return (
    <section aria-label="Events">
      <div class="toolbar">
        <FilterForm filter={filter} />
        <button
          type="button"
          aria-pressed={isLive}
          onClick={() => {
            setIsLive(!isLive)
          }}
        >
          Live
        </button>
        <CopyMenu filter={filter} />
      </div>
      {isLive ? <LiveEvents filter={filter} /> : <EventPages filter={filter} />}
    </section>
  )
}

function FilterForm({ filter }: { filter: EventFilter }): JSX.Element {
  const apply = (event: SubmitEvent): void => {
    event.preventDefault()
    const values = new FormData(event.currentTarget as HTMLFormElement)
    for (const name of ['from', 'to'])
      values.set(name, typedPosition(String(values.get(name)), zone.value))
    changeQuery(
      Object.fromEntries([...values].map(([name, value]) => [name, String(value).trim()])),
    )
  }
  const { type, tags, from, to, order } = filter
  return (
    // A new form for each place, so that it has the values of the address.
    <form key={JSON.stringify(filter)} class="filter" onSubmit={apply}>
      <label>
        Type <input name="type" defaultValue={type} size={9} />
      </label>
      <label>
        Tags{' '}
        <input name="tags" defaultValue={textOfTags(tags)} placeholder='eu "New York"' size={12} />
      </label>
      <label>
        From <input name="from" defaultValue={from} placeholder="2026-01-31 or -1h" size={15} />
      </label>
      <label>
        To <input name="to" defaultValue={to} size={12} />
      </label>
      <label>
        Order{' '}
        <select name="order" defaultValue={order}>
          <option value="newest">Newest first</option>
          <option value="oldest">Oldest first</option>
        </select>
      </label>
      <button>Show</button>
    </form>
  )
}

function CopyMenu({ filter }: { filter: EventFilter }): JSX.Element {
  const origin = new URL('.', document.baseURI).href.replace(/\/$/, '')
  return (
    <details class="menu">
      <summary>Copy as</summary>
      <div>
        <CopyButton label="curl" text={curlCommand(filter, origin, token.use() !== undefined)} />
        <CopyButton label="goethe" text={goetheCommand(filter)} />
        <CopyButton label="TypeScript" text={typeScriptCode(filter)} />
      </div>
    </details>
  )
}

function EventPages({ filter }: { filter: EventFilter }): JSX.Element {
  /** Where each page begins that was shown; the last one is shown now. */
  const [begins, setBegins] = useState<readonly (string | undefined)[]>([undefined])
  const key = JSON.stringify(filter)
  useEffect(() => {
    setBegins([undefined])
  }, [key])
  const { result, problem, isLoading } = useAnswer<EventPage>(
    eventsPath(filter, pageSize, begins.at(-1)),
    { load: (_, options) => readTimeline(filter, pageSize, begins.at(-1), options) },
  )
  const [before, after] = filter.order === 'newest' ? ['Newer', 'Older'] : ['Earlier', 'Later']
  const next = result?.next
  return (
    <div aria-busy={isLoading}>
      <Problem text={problem} />
      {result?.events.length === 0 && <Empty>There are no such events.</Empty>}
      {result !== undefined && result.events.length > 0 && (
        <EventTable events={result.events} caption="Events" topic={filter.topic} />
      )}
      <nav class="pager" aria-label="Pages of events">
        <button
          type="button"
          disabled={begins.length === 1}
          onClick={() => {
            setBegins(begins.slice(0, -1))
          }}
        >
          {before}
        </button>
        <button
          type="button"
          disabled={next === undefined}
          onClick={() => {
            setBegins([...begins, next])
          }}
        >
          {after}
        </button>
      </nav>
    </div>
  )
}
