import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { OpeningRow } from '../parts/opening-row.js'
import { useAnswer } from '../parts/use-answer.js'
import { useVisibility } from '../parts/use-visibility.js'
import type { EventPage, EventReference, StoredEvent } from '../server/answers.js'
import { pathOf } from '../server/path.js'
import { may } from '../server/rights.js'
import { linkToEvent } from './event-links.js'
import { Labels } from './labels.js'
import { EventDetails, ShortPayload } from './payload.js'
import { previewsOf } from './previews.js'

/** A row also reads the events before its own, so that its preview can show what differs. */
const comparedMax = 4

interface JobRowProps {
  readonly job: EventReference
  /** The dead letter of the job. Without it, the row reads the job's event. */
  readonly letter?: StoredEvent
  readonly preview?: string | undefined
  /** The number of columns of the table. */
  readonly columns: number
  /** The cells after the name and the content. */
  readonly children: ComponentChildren
}

/** A running or retrying event, or a dead letter. The row opens to show all of it. */
export function JobRow({ job, letter, preview, columns, children }: JobRowProps): JSX.Element {
  const { topic, id, sequence } = job
  const [isOpen, setIsOpen] = useState(false)
  const { ref, wasVisible } = useVisibility()
  const { result, problem } = useAnswer<EventPage>(
    !letter && wasVisible && may('read', topic)
      ? pathOf(['v1', 'topics', topic, 'events'], { from: id, reverse: true, limit: comparedMax })
      : undefined,
    { ignoresActions: true },
  )
  const events = result?.events ?? []
  const event = letter ?? (events[0]?.id === id ? events[0] : undefined)
  return (
    <>
      <OpeningRow
        onToggle={() => {
          setIsOpen(!isOpen)
        }}
      >
        <td ref={ref} class="name">
          <button
            type="button"
            class="plain arrow"
            aria-label="Details"
            aria-expanded={isOpen}
            disabled={!event}
          />
          <a href={linkToEvent(job)}>
            {topic} #{sequence}
          </a>
        </td>
        <td class="content" title={problem}>
          {event && (
            <>
              <Labels
                event={event}

                tagsMax={3}
              />
              <div class="payload">
                <ShortPayload event={event} text={preview ?? previewsOf(events)[0]} />
              </div>
            </>
          )}
        </td>
        {children}
      </OpeningRow>
      {isOpen && event && (
        <tr>
          <td colSpan={columns}>
            <EventDetails event={event} />
          </td>
        </tr>
      )}
    </>
  )
}

/** The headers of the columns that `JobRow` fills. */
export function JobHeaders(): JSX.Element {
  return (
    <>
      <th scope="col">Event</th>
      <th scope="col" class="content">
        Content
      </th>
    </>
  )
}
