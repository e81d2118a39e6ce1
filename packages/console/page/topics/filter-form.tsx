import type { JSX } from 'preact'
import { changeQuery } from '../parts/route.js'
import { zone } from '../parts/time.js'
import { positionText, typedPosition } from '../parts/typed-values.js'
import { useDrafts } from '../parts/use-drafts.js'
import type { EventFilter } from './event-filter.js'
import { textOfTags } from './tag-list.js'

const positionNames = ['from', 'to', 'at'] as const

/** Calls `onRepeat` if the user submits the filter that the address already has. */
export function FilterForm({
  filter,
  onRepeat,
}: {
  filter: EventFilter
  onRepeat: () => void
}): JSX.Element {
  const timeZone = zone.use()
  const field = useDrafts(JSON.stringify(filter))
  const apply = (event: SubmitEvent): void => {
    event.preventDefault()
    const values = new FormData(event.currentTarget as HTMLFormElement)
    for (const name of positionNames)
      values.set(name, typedPosition(String(values.get(name)), timeZone))
    values.set('page', '')
    // The live view has no positions, so one of them ends it.
    if (positionNames.some((name) => values.get(name) !== '')) values.set('live', '')
    const before = location.hash
    changeQuery(
      Object.fromEntries([...values].map(([name, value]) => [name, String(value).trim()])),
    )
    if (location.hash === before) onRepeat()
  }
  const { type, order } = filter
  const tags = textOfTags(filter.tags)
  const [from, to, at] = positionNames.map((name) => positionText(filter[name] ?? '', timeZone))
  return (
    <form class="filter" onSubmit={apply}>
      <label {...roomFor(type)}>
        Type <input {...field('type', type)} />
      </label>
      <label {...roomFor(tags)}>
        Tags <input {...field('tags', tags)} placeholder="eu paid" />
      </label>
      <label {...roomFor(from)}>
        From <input {...field('from', from)} placeholder="2026-01-31, -1h" />
      </label>
      <label {...roomFor(to)}>
        To <input {...field('to', to)} />
      </label>
      <label {...roomFor(at)}>
        Go to{' '}
        <input
          {...field('at', at)}
          placeholder="a time, #42"
          title="A time, an id, #42 or cursor:NAME"
        />
      </label>
      <label>
        Order{' '}
        <select {...field('order', order)}>
          <option value="newest">Newest first</option>
          <option value="oldest">Oldest first</option>
        </select>
      </label>
      <button>Show</button>
    </form>
  )
}

/** Widens a field for a long text, such as a time or several tags. */
function roomFor(text = ''): { class?: string; style?: { flexBasis: string } } {
  return text.length > 10
    ? { class: 'long', style: { flexBasis: `${text.length * 0.62 + 1.6}rem` } }
    : {}
}
