import { Fragment, type JSX } from 'preact'
import { useState } from 'preact/hooks'
import { linkTo } from '../parts/route.js'
import { timeText, zone } from '../parts/time.js'
import type { StoredEvent } from '../server/answers.js'
import { Labels } from './labels.js'
import { EventDetails, Preview } from './payload.js'

interface EventTableProps {
  readonly events: readonly StoredEvent[]
  readonly caption: string
  /** Shows the topic of each event. */
  readonly hasTopics?: boolean
}

/** Events in rows; each opens to show all of it. */
export function EventTable({ events, caption, hasTopics = false }: EventTableProps): JSX.Element {
  zone.use()
  const [open, setOpen] = useState<string>()
  const hasTags = events.some(({ tags }) => tags !== undefined)
  const hasLabels = hasTags || events.some(({ type }) => type !== undefined)
  return (
    <table class="events">
      <caption class="hidden">{caption}</caption>
      <thead>
        <tr>
          <th scope="col">Time</th>
          {hasTopics ? <th scope="col">Topic</th> : <th scope="col">Sequence</th>}
          {hasLabels && (
            <th scope="col" class={hasTags ? 'labels' : 'types'}>
              {hasTags ? 'Type and tags' : 'Type'}
            </th>
          )}
          <th scope="col">Payload</th>
        </tr>
      </thead>
      <tbody>
        {events.map((event) => (
          <Fragment key={event.id}>
            <tr
              class="opens"
              onClick={(click) => {
                if (isForRow(click)) setOpen(open === event.id ? undefined : event.id)
              }}
            >
              <td class="time">
                <button type="button" class="plain" aria-expanded={open === event.id}>
                  {timeText(event.time)}
                </button>
              </td>
              <td class={hasTopics ? 'name' : 'number'}>
                {hasTopics ? (
                  <a href={linkTo(['topics', event.topic])}>{event.topic}</a>
                ) : (
                  event.sequence
                )}
              </td>
              {hasLabels && (
                <td class="labels">
                  <Labels event={event} topic={hasTopics ? undefined : event.topic} tagsMax={6} />
                </td>
              )}
              <td class="preview">
                <Preview event={event} />
              </td>
            </tr>
            {open === event.id && (
              <tr>
                <td colSpan={hasLabels ? 4 : 3}>
                  <EventDetails event={event} />
                </td>
              </tr>
            )}
          </Fragment>
        ))}
      </tbody>
    </table>
  )
}

/** A click may also follow a link, or end the selection of a text. The row's button serves the keyboard. */
function isForRow({ target }: MouseEvent): boolean {
  const control = (target as Element).closest('a, button')
  return control === null ? getSelection()?.type !== 'Range' : control.tagName === 'BUTTON'
}
