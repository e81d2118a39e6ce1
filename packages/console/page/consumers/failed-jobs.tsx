import type { JSX } from 'preact'
import { Empty, Problem } from '../parts/notice.js'
import { changeQuery, linkTo, numberIn, route } from '../parts/route.js'
import { useAnswer } from '../parts/use-answer.js'
import { useHeld } from '../parts/use-held.js'
import { useLast } from '../parts/use-last.js'
import { heldBackText, useReading } from '../parts/use-reading.js'
import type { Cursor } from '../server/answers.js'
import { lettersCommand } from '../topics/commands.js'
import { LetterTable } from '../topics/letter-table.js'
import { logOptions } from '../topics/log-options.js'
import { hasSpreadLetters } from '../server/letter-topics.js'
import { findLetters } from './own-letters.js'

const refreshMs = 10_000

/** The dead letters of a consumer, the newest first. */
export function FailedJobs({ cursor }: { cursor: Cursor }): JSX.Element {
  const last = cursor.lastDeadLetter
  if (!cursor.failed) return <Empty>No job has failed for good.</Empty>
  if (last === undefined)
    return (
      <Empty>To see these jobs, you need the permission read for their dead-letter topic.</Empty>
    )
  return <Letters key={last.topic} cursor={cursor} last={last} />
}

function Letters({
  cursor,
  last,
}: {
  cursor: Cursor
  last: NonNullable<Cursor['lastDeadLetter']>
}): JSX.Element {
  const { topic } = last
  const olderFrom = numberIn(route.use().query['from'])
  const setOlderFrom = (from: number | undefined): void =>
    changeQuery({ show: 'failed', from: from?.toString() })
  const { ref, isReading } = useReading()
  const newest = useHeld(last.sequence, isReading)
  const sequence = olderFrom ?? newest
  // The search runs again at once when the number of dead letters has changed. A redaction does not change it.
  const { result, problem } = useAnswer(`${sequence} ${cursor.failed}`, {
    load: (_key, options) => findLetters(cursor, { topic, sequence }, options),
    everyMs: refreshMs,
    isCostly: true,
  })
  const found = useLast(result)
  if (found === undefined) return <Problem text={problem} />
  const { letters, next, areOpen } = found
  return (
    <div ref={ref}>
      <Problem text={problem} />
      {olderFrom === undefined && newest < last.sequence && <p class="notice">{heldBackText}</p>}
      {letters.length === 0 ? (
        <Empty>This part of the dead-letter topic has none of this consumer.</Empty>
      ) : (
        <LetterTable letters={letters}>
          <caption class="hidden">The failed jobs</caption>
        </LetterTable>
      )}
      {(olderFrom ?? next) !== undefined && (
        <nav class="pager" aria-label="Pages of failed jobs">
          <button
            type="button"
            disabled={olderFrom === undefined}
            onClick={() => setOlderFrom(undefined)}
          >
            Newest
          </button>
          <button type="button" disabled={next === undefined} onClick={() => setOlderFrom(next)}>
            Older
          </button>
        </nav>
      )}
      <p class="quiet">
        These jobs are in the topic <a href={linkTo(['topics', topic])}>{topic}</a>, and count as
        failed until somebody retries or discards them.
        {!areOpen && ' The list may include some that were retried or discarded already.'}
      </p>
      {hasSpreadLetters(cursor) && (
        <p class="quiet">
          Each topic has its own dead letters. To list all, run{' '}
          <code>{lettersCommand(cursor.consumer, logOptions())}</code>
        </p>
      )}
    </div>
  )
}
