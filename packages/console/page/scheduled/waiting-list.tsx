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
import { previewOf } from '../topics/payload.js'
import { RunDialog } from './run-dialog.js'
import { type Waiting, conditionText, recurrenceText } from './waiting.js'

const pageSize = 50
const refreshMs = 2000

/** The events that wait for their time, the next one first. */
export function WaitingList(): JSX.Element {
  zone.use()
  const { topic, after } = route.use().query
  const isAllowed = topic !== undefined || may('read', '*')
  const { result, problem, reload } = useAnswer<{ events: Waiting[] }>(
    isAllowed ? pathOf(['v1', 'scheduled'], { topic, after, limit: pageSize }) : undefined,
    { everyMs: refreshMs },
  )
  const events = result?.events ?? []
  const [running, setRunning] = useState<Waiting>()
  const [outcome, setOutcome] = useState<string>()
  const [removing, setRemoving] = useState<Waiting>()
  return (
    <main>
      <header class="title">
        <h1>Scheduled</h1>
        <input
          type="search"
          aria-label="Topic"
          placeholder="Name of a topic"
          key={topic}
          defaultValue={topic ?? ''}
          onChange={(event) => {
            changeQuery({ topic: event.currentTarget.value, after: undefined })
          }}
        />
      </header>
      <Problem text={problem} />
      <p role="status">{outcome}</p>
      {!isAllowed && <Empty>Enter the name of a topic that you may read.</Empty>}
      {result !== undefined && events.length === 0 && (
        <Empty>{after === undefined ? 'No event waits.' : 'No later event waits.'}</Empty>
      )}
      {events.length > 0 && (
        <WaitingTable events={events} onRun={setRunning} onRemove={setRemoving} />
      )}
      <p class="actions">
        {after !== undefined && <a href={linkTo(['scheduled'], { topic })}>Next events</a>}
        {events.length > 0 && (events.length === pageSize || isLarge(events)) && (
          <a href={linkTo(['scheduled'], { topic, after: events.at(-1)!.position })}>
            Later events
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
          title="Remove the waiting event?"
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

/** The server ends a page of large events early. */
function isLarge(events: readonly Waiting[]): boolean {
  return JSON.stringify(events).length > 500_000
}

interface TableProps {
  readonly events: readonly Waiting[]
  readonly onRun: (event: Waiting) => void
  readonly onRemove: (event: Waiting) => void
}

function WaitingTable({ events, onRun, onRemove }: TableProps): JSX.Element {
  return (
    <table class="waiting">
      <caption class="hidden">Waiting events</caption>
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
        {events.map((event) => (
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
              <Labels event={event} topic={event.topic} />
            </td>
            <td class="name">{conditionText(event)}</td>
            <td class="preview">{previewOf(event)}</td>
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
