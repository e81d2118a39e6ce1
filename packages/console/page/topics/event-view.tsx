import type { JSX } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import { CopyButton } from '../parts/copy-button.js'
import { Problem } from '../parts/notice.js'
import { changeQuery } from '../parts/route.js'
import { zone } from '../parts/time.js'
import { typedPosition } from '../parts/typed-position.js'
import type { Answer } from '../parts/use-answer.js'
import type { StoredEvent } from '../server/answers.js'
import { idText } from '../server/ids.js'
import { beginOfTime } from '../server/places.js'
import { token } from '../server/token.js'
import { curlCommand, goetheCommand, typeScriptCode } from './commands.js'
import type { EventFilter, EventRead, Period } from './event-filter.js'
import { LiveEvents } from './live-events.js'
import { StoredEvents } from './stored-events.js'
import { textOfTags } from './tag-list.js'
import { usePages } from './use-pages.js'

interface EventViewProps {
  readonly filter: EventFilter
  readonly period: Answer<Period>
}

/** Events with a filter, a page at a time, or live. */
export function EventView({ filter, period }: EventViewProps): JSX.Element {
  const [isLive, setIsLive] = useState(false)
  const { from, to, at } = filter
  // The live view has no positions, so a new one ends it.
  useLayoutEffect(() => {
    if (from ?? to ?? at) setIsLive(false)
  }, [from, to, at])
  const read = period.result && {
    ...filter,
    ...period.result,
    since: period.result.since ?? beginOfTime,
  }
  const pages = usePages(isLive ? undefined : read, at)
  const reload = (): void => {
    period.reload()
    pages.reload()
  }
  return (
    <section aria-label="Events">
      <div class="toolbar">
        <FilterForm filter={filter} onRepeat={reload} />
        <button
          type="button"
          aria-pressed={isLive}
          onClick={() => {
            setIsLive(!isLive)
          }}
        >
          Live
        </button>
        <CopyMenu read={read && { ...read, start: pages.start && startOf(read, pages.start) }} />
      </div>
      <Problem text={period.problem} />
      {isLive ? <LiveEvents filter={filter} /> : <StoredEvents filter={filter} pages={pages} />}
    </section>
  )
}

/** A period can begin at the id of one of its events, but not at that of a dead letter from another topic. */
function startOf({ topic, prefix = '' }: EventRead, event: StoredEvent): string {
  const isOwn = topic === undefined ? event.topic.startsWith(prefix) : event.topic === topic
  return isOwn ? idText(event.id) : event.time
}

/** Calls `onRepeat` if the user submits the filter that the address already has. */
function FilterForm({
  filter,
  onRepeat,
}: {
  filter: EventFilter
  onRepeat: () => void
}): JSX.Element {
  const apply = (event: SubmitEvent): void => {
    event.preventDefault()
    const values = new FormData(event.currentTarget as HTMLFormElement)
    for (const name of ['from', 'to', 'at'])
      values.set(name, typedPosition(String(values.get(name)), zone.value))
    const before = location.hash
    changeQuery(
      Object.fromEntries([...values].map(([name, value]) => [name, String(value).trim()])),
    )
    if (location.hash === before) onRepeat()
  }
  const { type, tags, from, to, at, order } = filter
  return (
    // A new form for each place, so that it has the values of the address.
    <form key={JSON.stringify(filter)} class="filter" onSubmit={apply}>
      <label class="short">
        Type <input name="type" defaultValue={type} />
      </label>
      <label class="short">
        Tags <input name="tags" defaultValue={textOfTags(tags)} placeholder="eu paid" />
      </label>
      <label {...roomFor(from)}>
        From <input name="from" defaultValue={from} placeholder="2026-01-31, -1h" />
      </label>
      <label {...roomFor(to)}>
        To <input name="to" defaultValue={to} />
      </label>
      <label {...roomFor(at)}>
        Go to{' '}
        <input
          name="at"
          defaultValue={at}
          placeholder="a time, seq:42"
          title="A time, an id, seq:42 or cursor:NAME"
        />
      </label>
      <label>
        Order{' '}
        <select name="order">
          <option value="newest">Newest first</option>
          <option value="oldest" selected={order === 'oldest'}>
            Oldest first
          </option>
        </select>
      </label>
      <button>Show</button>
    </form>
  )
}

/** Widens a field for a long position, such as a time with its zone. */
function roomFor(text = ''): { class?: string; style?: { flexBasis: string } } {
  return text.length > 10
    ? { class: 'long', style: { flexBasis: `${text.length * 0.62 + 1.6}rem` } }
    : {}
}

function CopyMenu({ read }: { read: EventRead | undefined }): JSX.Element {
  const hasToken = token.use() !== undefined
  const origin = new URL('.', document.baseURI).href.replace(/\/$/, '')
  return (
    <details class="menu">
      <summary>Copy as</summary>
      {read && (
        <div>
          <CopyButton label="curl" text={curlCommand(read, origin, hasToken)} />
          <CopyButton label="goethe" text={goetheCommand(read)} />
          <CopyButton label="TypeScript" text={typeScriptCode(read)} />
        </div>
      )}
    </details>
  )
}
