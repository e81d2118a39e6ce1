import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Dialog } from '../parts/dialog.js'
import { plural } from '../parts/quantity.js'
import { linkTo } from '../parts/route.js'
import { timeText } from '../parts/time.js'
import { useAnswer } from '../parts/use-answer.js'
import type { Cursor, EventPage } from '../server/answers.js'
import { originOf } from '../server/dead-letter.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import { may } from '../server/rights.js'

/** The cursor that notes which dead letters went back; see docs/reference/storage.md. */
const replayCursor = 'dead-letter-replay'
const shownMax = 100
const refreshMs = 5000

/** What consumers have given up, if this topic has such events: why, and how they go back. */
export function DeadLetters({ topic }: { topic: string }): JSX.Element | null {
  const [isAsking, setIsAsking] = useState(false)
  const path = pathOf(['v1', 'topics', topic, 'events'], { reverse: true, limit: 1 })
  const newest = useAnswer<EventPage>(path).result?.events[0]
  const isDeadLetterTopic = newest !== undefined && originOf(newest) !== undefined
  const isNoted = isDeadLetterTopic && may('consume', topic)
  const noted = useAnswer<Pick<Cursor, 'id'>>(
    isNoted ? pathOf(['v1', 'topics', topic, 'cursors', replayCursor]) : undefined,
  )
  const from = noted.result && `after:${noted.result.id}`
  const letters = useAnswer<EventPage>(
    isDeadLetterTopic && (!isNoted || from !== undefined)
      ? pathOf(['v1', 'topics', topic, 'events'], { limit: shownMax, from })
      : undefined,
    { everyMs: refreshMs },
  )
  const waiting = (letters.result?.events ?? []).flatMap((event) => {
    const origin = originOf(event)
    return origin === undefined ? [] : { event, origin }
  })
  if (waiting.length === 0) return null
  const replay = async (limit?: number): Promise<void> => {
    await call(pathOf(['v1', 'topics', topic, 'replay']), { method: 'POST', body: { limit } })
    noted.reload()
  }
  return (
    <section aria-labelledby="dead-letters">
      <header class="title">
        <h2 id="dead-letters">Given up by consumers</h2>
        {may('admin', topic) && (
          <div class="actions">
            <button
              type="button"
              onClick={() => {
                void replay(1)
              }}
            >
              Give the first back
            </button>
            <button
              type="button"
              onClick={() => {
                setIsAsking(true)
              }}
            >
              Give all back
            </button>
          </div>
        )}
      </header>
      <table class="letters">
        <caption class="hidden">Events that consumers have given up</caption>
        <thead>
          <tr>
            <th scope="col">Time</th>
            <th scope="col">From</th>
            <th scope="col">Consumer</th>
            <th scope="col" class="number">
              Attempts
            </th>
            <th scope="col">Reason</th>
          </tr>
        </thead>
        <tbody>
          {waiting.slice(0, 10).map(({ event, origin }) => (
            <tr key={event.id}>
              <td class="time">{timeText(event.time)}</td>
              <td class="name">
                <a href={linkTo(['topics', origin.topic], { from: origin.id, order: 'oldest' })}>
                  {origin.topic}
                </a>
              </td>
              <td class="name">{origin.consumer}</td>
              <td class="number">{origin.attempts}</td>
              <td class="name">{origin.error}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {waiting.length > 10 && <p>The events below have the others, with their metadata.</p>}
      {isAsking && (
        <Dialog
          title="Give all back?"
          action="Give back"
          onAction={() => replay()}
          onClose={() => {
            setIsAsking(false)
          }}
        >
          <p>
            The consumers that have given up {amountText(waiting.length)} handle them again, with
            all their attempts.
          </p>
        </Dialog>
      )}
    </section>
  )
}

function amountText(count: number): string {
  return count === shownMax ? `${shownMax} events or more` : plural(count, 'event')
}
