import type { JSX } from 'preact'
import { linkTo } from '../parts/route.js'
import { timeText } from '../parts/time.js'
import { useAnswer } from '../parts/use-answer.js'
import type { Cursor, EventPage } from '../server/answers.js'
import { originOf } from '../server/dead-letter.js'
import { pathOf } from '../server/path.js'
import { useSettledLetters } from '../parts/use-settled-letters.js'
import { LetterActions } from '../topics/letter-actions.js'

/** Other consumers may use the same dead-letter topic. */
const searchedMax = 100
const shownMax = 5

/** What a consumer has given up lately, with the reasons. */
export function GivenUp({ cursor }: { cursor: Cursor }): JSX.Element | null {
  const { topic, consumer, failed = 0, lastDeadLetter: last } = cursor
  const { result } = useAnswer<EventPage>(
    last &&
      pathOf(['v1', 'topics', last.topic, 'events'], {
        from: `seq:${last.sequence}`,
        reverse: true,
        limit: searchedMax,
      }),
  )
  const settled = useSettledLetters(last?.topic)
  const letters = (result?.events ?? []).flatMap((event) => {
    const origin = originOf(event)
    const isOwn = origin?.consumer === consumer && (origin.consumerTopics ?? origin.topic) === topic
    return isOwn && settled.firstOpen(event.sequence) === event.sequence ? { event, origin } : []
  })
  if (!settled.isKnown || letters.length === 0) return null
  return (
    <table class="letters">
      <caption>Given up lately</caption>
      <thead>
        <tr>
          <th scope="col">Time</th>
          <th scope="col">Now in</th>
          <th scope="col">Reason</th>
          <th scope="col">
            <span class="hidden">Actions</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {letters.slice(0, Math.min(failed, shownMax)).map(({ event, origin }) => (
          <tr key={event.id}>
            <td class="time">{timeText(event.time)}</td>
            <td class="name">
              <a href={linkTo(['topics', event.topic], { from: event.id, order: 'oldest' })}>
                {event.topic} #{event.sequence}
              </a>
            </td>
            <td class="name">{origin.error ?? `${origin.attempts} attempts`}</td>
            <LetterActions event={event} origin={origin} onSettled={settled.reload} />
          </tr>
        ))}
      </tbody>
    </table>
  )
}
