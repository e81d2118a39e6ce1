import type { JSX } from 'preact'
import { linkTo } from '../parts/route.js'
import { useAnswer } from '../parts/use-answer.js'
import { useSettledLetters } from '../parts/use-settled-letters.js'
import type { Cursor, EventPage } from '../server/answers.js'
import { originOf } from '../server/dead-letter.js'
import { pathOf } from '../server/path.js'
import { LetterTable } from '../topics/letter-table.js'

/** Other consumers may use the same dead-letter topic. */
const searchedMax = 100
const shownMax = 5

/** The newest dead letters of a consumer. */
export function NewestLetters({ cursor }: { cursor: Cursor }): JSX.Element | null {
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
  if (!last || !settled.isKnown || letters.length === 0) return null
  return (
    <LetterTable letters={letters.slice(0, Math.min(failed, shownMax))} onSettled={settled.reload}>
      <caption>
        {failed > shownMax ? 'Newest dead letters' : 'Dead letters'} in{' '}
        <a href={linkTo(['topics', last.topic])}>{last.topic}</a>
      </caption>
    </LetterTable>
  )
}
