import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Dialog } from '../parts/dialog.js'
import { Empty, Problem } from '../parts/notice.js'
import { changeQuery, linkTo, route } from '../parts/route.js'
import { agoText, timeText, zone } from '../parts/time.js'
import { useAnswer } from '../parts/use-answer.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import { may } from '../server/rights.js'
import { Labels } from '../topics/labels.js'
import { previewsOf } from '../topics/previews.js'
import { RunDialog } from './run-dialog.js'
import { type ScheduledEvent, conditionText, recurrenceText } from './scheduled-event.js'
import { readScheduled } from './scheduled-page.js'

const refreshMs = 2000

/** The scheduled events, the next one first. */
export function ScheduledList(): JSX.Element {
  zone.use()
  const { topic, key, after } = route.use().query
  const isAllowed = topic !== undefined || may('read', '*')
  const { result, problem, reload } = useAnswer(
    isAllowed ? pathOf(['v1', 'scheduled'], { topic, key, after }) : undefined,
    {
      load: (_, options) => readScheduled({ topic, key, after }, options),
      // A search may read much of the schedule, so it does not repeat itself.
      everyMs: key === undefined ? refreshMs : undefined,
    },
  )
  const events = result?.events ?? []
  const [running, setRunning] = useState<ScheduledEvent>()
  const [outcome, setOutcome] = useState<string>()
  const [removing, setRemoving] = useState<ScheduledEvent>()
  return (
    <main>
      <header class="title">
        <h1>Scheduled</h1>
        <div class="actions">
          <Search name="key" label="Key" hint="Part of a key" />
          <Search name="topic" label="Topic" hint="Name of a topic" />
        </div>
      </header>
      <Problem text={problem} />
      <p role="status">{outcome}</p>
      {!isAllowed && <Empty>Enter the name of a topic that you may read.</Empty>}
      {result !== undefined && events.length === 0 && (
        <Empty>
          {key === undefined
            ? `There are no ${after === undefined ? '' : 'later '}scheduled events.`
            : `The search has found no such key${result.next === undefined ? '' : ' so far'}.`}
        </Empty>
      )}
      {events.length > 0 && (
        <ScheduledTable events={events} onRun={setRunning} onRemove={setRemoving} />
      )}
      <p class="actions">
        {after !== undefined && <a href={linkTo(['scheduled'], { topic, key })}>First events</a>}
        {result?.next !== undefined && (
          <a href={linkTo(['scheduled'], { topic, key, after: result.next })}>
            {key === undefined ? 'Later events' : 'Search later events'}
          </a>
        )}
      </p>
      {running && (
        <RunDialog
          event={running}
          onRun={(text) => {
            setOutcome(text)
            reload()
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
            reload()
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
    </main>
  )
}

function Search({ name, label, hint }: { name: string; label: string; hint: string }): JSX.Element {
  const value = route.use().query[name]
  return (
    <input
      type="search"
      aria-label={label}
      placeholder={hint}
      key={value}
      defaultValue={value ?? ''}
      onChange={(event) => {
        changeQuery({ [name]: event.currentTarget.value, after: undefined })
      }}
    />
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
              <Labels event={event} topic={may('read', '*') ? undefined : event.topic} />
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
