import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Dialog } from '../parts/dialog.js'
import { linkTo } from '../parts/route.js'
import { agoText, timeText } from '../parts/time.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import { may } from '../server/rights.js'
import { Labels } from '../topics/labels.js'
import { previewsOf } from '../topics/previews.js'
import { RunDialog } from './run-dialog.js'
import { type ScheduledEvent, conditionText, recurrenceText } from './scheduled-event.js'

interface ScheduledEventsProps {
  readonly events: readonly ScheduledEvent[]
  readonly onChange: () => void
}

/** A table of scheduled events, with the dialogs that run or remove one. */
export function ScheduledEvents({ events, onChange }: ScheduledEventsProps): JSX.Element {
  const [running, setRunning] = useState<ScheduledEvent>()
  const [outcome, setOutcome] = useState<string>()
  const [removing, setRemoving] = useState<ScheduledEvent>()
  return (
    <>
      <p role="status">{outcome}</p>
      {events.length > 0 && (
        <ScheduledTable events={events} onRun={setRunning} onRemove={setRemoving} />
      )}
      {running && (
        <RunDialog
          event={running}
          onRun={(text) => {
            setOutcome(text)
            onChange()
          }}
          onClose={() => {
            setRunning(undefined)
          }}
        />
      )}
      {removing && (
        <Dialog
          title="Remove the scheduled event?"
          action="Remove"
          onAction={async () => {
            const parts = ['v1', 'topics', removing.topic, 'scheduled', removing.key]
            await call(pathOf(parts), { method: 'DELETE' })
            onChange()
          }}
          onClose={() => {
            setRemoving(undefined)
          }}
        >
          <p>
            The log will not append <b>{removing.key}</b> to <b>{removing.topic}</b>.
            {removing.recurrence && ' This ends all its occurrences.'}
          </p>
        </Dialog>
      )}
    </>
  )
}

interface TableProps {
  readonly events: readonly ScheduledEvent[]
  readonly onRun: (event: ScheduledEvent) => void
  readonly onRemove: (event: ScheduledEvent) => void
}

function ScheduledTable({ events, onRun, onRemove }: TableProps): JSX.Element {
  const previews = previewsOf(events)
  return (
    <table class="scheduled">
      <caption class="hidden">Scheduled events</caption>
      <thead>
        <tr>
          <th scope="col">Due</th>
          <th scope="col">Topic</th>
          <th scope="col">Key</th>
          <th scope="col">Type and tags</th>
          <th scope="col">Unless</th>
          <th scope="col">Payload</th>
          <th scope="col">
            <span class="hidden">Actions</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {events.map((event, at) => (
          <tr key={event.position}>
            <td class="time">
              {timeText(event.at)}
              <br />
              {agoText(event.at)}
            </td>
            <td class="name">
              <a href={linkTo(['scheduled'], { topic: event.topic })}>{event.topic}</a>
            </td>
            <td class="name">
              {event.key}
              <div class="quiet">{recurrenceText(event)}</div>
            </td>
            <td class="labels">
              <Labels event={event} />
            </td>
            <td class="name">{conditionText(event)}</td>
            <td class="preview">
              <div>{previews[at]}</div>
            </td>
            <td class="buttons">
              {may('append', event.topic) && (
                <>
                  <button
                    type="button"
                    onClick={() => {
                      onRun(event)
                    }}
                  >
                    Run now
                  </button>
                  <button
                    type="button"
                    onClick={() => {
                      onRemove(event)
                    }}
                  >
                    Remove
                  </button>
                </>
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
