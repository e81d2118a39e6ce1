import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { Dialog } from '../parts/dialog.js'
import { plural } from '../parts/quantity.js'
import { useAnswer } from '../parts/use-answer.js'
import type { EventPage } from '../server/answers.js'
import { type CursorList, cursorsPath } from '../server/cursors.js'
import { originOf } from '../server/dead-letter.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import { may } from '../server/rights.js'
import { useSettledLetters } from '../parts/use-settled-letters.js'
import { LetterTable } from './letter-table.js'

const readMax = 100
const pageSize = 10
const refreshMs = 5000

/** The dead letters in a topic that are neither retried nor discarded. */
export function DeadLetters({
  topic,
  firstSequence,
}: {
  topic: string
  firstSequence: number
}): JSX.Element | null {
  const [isAsking, setIsAsking] = useState(false)
  const isDeadLetterTopic = useHasLetters(topic)
  const settled = useSettledLetters(isDeadLetterTopic ? topic : undefined)
  const [{ begin, searchFrom }, setPage] = useState({ begin: 1, searchFrom: 1 })
  const setBegin = (sequence: number): void => {
    setPage({ begin: sequence, searchFrom: sequence })
  }
  const from = `seq:${settled.firstOpen(Math.max(searchFrom, firstSequence))}`
  const letters = useAnswer<EventPage>(
    isDeadLetterTopic && settled.isKnown
      ? pathOf(['v1', 'topics', topic, 'events'], { limit: readMax, from })
      : undefined,
    { everyMs: refreshMs },
  )
  const waiting = (letters.result?.events ?? []).flatMap((event) => {
    const origin = originOf(event)
    return origin === undefined || settled.firstOpen(event.sequence) > event.sequence
      ? []
      : { event, origin }
  })
  const unread = letters.result?.next && letters.result.events.at(-1)
  const later = waiting[pageSize]?.event.sequence ?? (unread ? unread.sequence + 1 : undefined)
  // Other events of the topic may fill a whole read.
  const skipTo = waiting.length === 0 ? later : undefined
  useEffect(() => {
    if (skipTo !== undefined) setPage({ begin, searchFrom: skipTo })
  }, [skipTo])
  if (waiting.length === 0 && begin === 1) return null
  const replay = async (): Promise<void> => {
    await call(pathOf(['v1', 'topics', topic, 'replay']), { method: 'POST', body: {} })
    setBegin(1)
    settled.reload()
  }
  return (
    <section aria-labelledby="dead-letters">
      <header class="title">
        <h2 id="dead-letters">Dead letters</h2>
        {may('admin', topic) && (
          <div class="actions">
            <button
              type="button"
              onClick={() => {
                setIsAsking(true)
              }}
            >
              Retry all
            </button>
          </div>
        )}
      </header>
      <LetterTable letters={waiting.slice(0, pageSize)} hasConsumers onSettled={settled.reload}>
        <caption class="hidden">Dead letters</caption>
      </LetterTable>
      {(begin > 1 || later !== undefined) && (
        <nav class="pager" aria-label="Pages of dead letters">
          <button
            type="button"
            disabled={begin === 1}
            onClick={() => {
              setBegin(1)
            }}
          >
            First
          </button>
          <button
            type="button"
            disabled={later === undefined}
            onClick={() => {
              setBegin(later!)
            }}
          >
            Next
          </button>
        </nav>
      )}
      {isAsking && (
        <Dialog
          title="Retry all?"
          action="Retry"
          onAction={replay}
          onClose={() => {
            setIsAsking(false)
          }}
        >
          <p>
            {plural(waiting.length, 'dead letter')}
            {(begin > 1 || unread) && ' or more'} will go back. Their consumers handle them again,
            with all their attempts.
          </p>
        </Dialog>
      )}
    </section>
  )
}

/** True if the topic ends with a dead letter, or has the last one of a consumer. No index finds dead letters. */
function useHasLetters(topic: string): boolean {
  const path = pathOf(['v1', 'topics', topic, 'events'], { reverse: true, limit: 1 })
  const newest = useAnswer<EventPage>(path).result?.events[0]
  const endsWithLetter = newest !== undefined && originOf(newest) !== undefined
  const { result } = useAnswer<CursorList>(newest && !endsWithLetter ? cursorsPath : undefined)
  return (
    endsWithLetter || (result?.cursors ?? []).some((one) => one.lastDeadLetter?.topic === topic)
  )
}
