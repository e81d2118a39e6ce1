import { Fragment, type JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import { OpeningRow } from '../parts/opening-row.js'
import { linkTo } from '../parts/route.js'
import { timeText, zone } from '../parts/time.js'
import type { StoredEvent } from '../server/answers.js'
import { receiptOf } from '../server/places.js'
import { Labels } from './labels.js'
import { EventDetails, Preview } from './payload.js'
import { previewsOf } from './previews.js'

interface EventTableProps {
  readonly events: readonly StoredEvent[]
  readonly caption: string
  /** The topic of the page. Events of other topics show their topic instead of their sequence. */
  readonly topic: string | undefined
  /** The id of the event that the user has gone to. */
  readonly marked?: string | undefined
}

/** Events in rows; each opens to show all of it. */
export function EventTable({ events, caption, topic, marked }: EventTableProps): JSX.Element {
  // `timeText` reads the chosen time zone, so the table must render again when that changes.
  zone.use()
  const [open, setOpen] = useState<string>()
  const previews = useMemo(() => previewsOf(events), [events])
  const hasTags = events.some(({ tags }) => tags !== undefined)
  const hasLabels = hasTags || events.some(({ type }) => type !== undefined)
  return (
    <table class="events">
      <caption class="hidden">{caption}</caption>
      <thead>
        <tr>
          <th scope="col">Time</th>
          <th scope="col">{topic === undefined ? 'Topic' : 'Sequence'}</th>
          {hasLabels && (
            <th scope="col" class={hasTags ? 'labels' : 'types'}>
              {hasTags ? 'Type and tags' : 'Type'}
            </th>
          )}
          <th scope="col">Payload</th>
        </tr>
      </thead>
      <tbody>
        {events.map((event, at) => (
          <Fragment key={event.id}>
            <OpeningRow
              isMarked={event.id === marked}
              onToggle={() => {
                setOpen(open === event.id ? undefined : event.id)
              }}
            >
              <td class="time">
                <button type="button" class="plain" aria-expanded={open === event.id}>
                  {timeText(event.time)}
                </button>
                <Receipt event={event} />
              </td>
              <td class={event.topic !== topic ? 'name' : 'number'}>
                {event.topic !== topic ? (
                  <a href={linkTo(['topics', event.topic])}>{event.topic}</a>
                ) : (
                  event.sequence
                )}
              </td>
              {hasLabels && (
                <td class="labels">
                  <Labels event={event} topic={topic} tagsMax={6} />
                </td>
              )}
              <td class="preview">
                <Preview event={event} text={previews[at]} />
              </td>
            </OpeningRow>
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

/** Shows when the event has arrived, if its own time differs from that. */
function Receipt({ event }: { event: StoredEvent }): JSX.Element | null {
  const received = receiptOf(event)
  if (received === undefined) return null
  // The page shows whole seconds.
  const text = timeText(received)
  return text === timeText(event.time) ? null : <div class="quiet">received {text}</div>
}
