import type { JSX } from 'preact'
import { Problem } from '../parts/notice.js'
import { linkTo } from '../parts/route.js'
import { agoText, timeText } from '../parts/time.js'
import { useAnswer } from '../parts/use-answer.js'
import type { Cursor } from '../server/answers.js'
import { type ConsumerWork, workPath } from '../server/consumer-work.js'

const shownMax = 100
const refreshMs = 5000

/** The events that wait for a retry, with their errors. */
export function Delayed({ cursor }: { cursor: Cursor }): JSX.Element {
  const { result, problem } = useAnswer<ConsumerWork>(workPath(cursor, shownMax), {
    everyMs: refreshMs,
  })
  const delayed = result?.delayed ?? []
  if (problem !== undefined || delayed.length === 0) return <Problem text={problem} />
  return (
    <table class="retries">
      <caption>Delayed{delayed.length === shownMax && ` (the first ${shownMax})`}</caption>
      <thead>
        <tr>
          <th scope="col">Event</th>
          <th scope="col" class="number">
            Attempts
          </th>
          <th scope="col">Next attempt</th>
          <th scope="col">Error</th>
        </tr>
      </thead>
      <tbody>
        {delayed.map(({ topic, id, sequence, attempts, nextAttemptAt, error }) => (
          <tr key={id}>
            <td class="name">
              <a href={linkTo(['topics', topic], { from: id, order: 'oldest' })}>
                {topic} #{sequence}
              </a>
            </td>
            <td class="number">{attempts}</td>
            <td>
              {timeText(nextAttemptAt)} <span class="quiet">{agoText(nextAttemptAt)}</span>
            </td>
            <td class="name">{error ?? <span class="quiet">not known</span>}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
