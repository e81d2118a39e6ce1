import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { Dialog, openDialog } from '../parts/dialog.js'
import { Empty } from '../parts/notice.js'
import type { Outcome } from '../parts/outcome.js'
import { plural } from '../parts/quantity.js'
import { changeQuery, numberIn, route } from '../parts/route.js'
import { useAnswer } from '../parts/use-answer.js'
import type { EventPage } from '../server/answers.js'
import { type CursorList, cursorsPath } from '../server/cursors.js'
import { consumerOf, originOf } from '../server/dead-letter.js'
import { pathOf } from '../server/path.js'
import { may } from '../server/rights.js'
import { useSettledLetters } from '../parts/use-settled-letters.js'
import { LetterTable } from './letter-table.js'
import { replayLetters } from './replay-letters.js'

const readMax = 100
const pageSize = 10
const cursorsRefreshMs = 30_000

interface DeadLettersProps {
  readonly topic: string
  readonly firstSequence: number
  /** Changes with the topic's events. */
  readonly version: string | undefined
}

/** The dead letters in a topic that are neither retried nor discarded. */
export function DeadLetters({
  topic,
  firstSequence,
  version,
}: DeadLettersProps): JSX.Element | null {
  const isDeadLetterTopic = useHasLetters(topic, version)
  const settled = useSettledLetters(isDeadLetterTopic ? topic : undefined)
  // The page begins at the sequence in the address. Its search moves on from there while reads find no open letter.
  // `settled.firstOpen` is the first sequence, from a given one on, that is neither retried nor discarded.
  const begin = numberIn(route.use().query['letters']) ?? 1
  const setBegin = (sequence: number): void => {
    changeQuery({ letters: sequence === 1 ? undefined : String(sequence) })
  }
  const [search, setSearch] = useState({ begin, from: begin })
  const searchFrom = search.begin === begin ? search.from : begin
  const from = `seq:${settled.firstOpen(Math.max(searchFrom, firstSequence))}`
  const letters = useAnswer<EventPage>(
    isDeadLetterTopic && settled.isKnown
      ? pathOf(['v1', 'topics', topic, 'events'], { limit: readMax, from })
      : undefined,
    { version },
  )
  const waiting = (letters.result?.events ?? []).flatMap((event) => {
    const origin = originOf(event)
    return origin === undefined || settled.firstOpen(event.sequence) > event.sequence
      ? []
      : { event, origin }
  })
  // `unread` is the last event of this read, if more follow. `later` is the sequence at which the next page begins.
  const unread = letters.result?.next && letters.result.events.at(-1)
  const later = waiting[pageSize]?.event.sequence ?? (unread ? unread.sequence + 1 : undefined)
  // Other events of the topic may fill a whole read.
  const skipTo = waiting.length === 0 ? later : undefined
  useEffect(() => {
    if (skipTo !== undefined) setSearch({ begin, from: skipTo })
  }, [skipTo])
  if (waiting.length === 0 && begin === 1) return null
  const isPartial = begin > 1 || Boolean(unread)
  const replay = async (): Promise<Outcome> => {
    const consumers = waiting.map(({ origin }) => consumerOf(origin))
    const outcome = await replayLetters([topic], consumers, {
      limit: isPartial ? undefined : waiting.length,
    })
    setBegin(1)
    return outcome
  }
  const retryDialog = (
    <Dialog title="Retry all?" action="Retry" onAction={replay}>
      <p>
        {plural(waiting.length, 'dead letter')}
        {isPartial && ' or more'} will go back. Their consumers handle them again, with all their
        attempts. A dead letter stays if its consumer is deleted, or if no running worker wants it.
        {!may('admin', '*') &&
          " It also stays if you lack the permission admin for its consumer's topics."}
      </p>
    </Dialog>
  )
  return (
    <section aria-labelledby="dead-letters">
      <header class="title">
        <h2 id="dead-letters">Dead letters</h2>
        {may('admin', topic) && (
          <div class="actions">
            <button type="button" onClick={() => openDialog(retryDialog)}>
              Retry all
            </button>
          </div>
        )}
      </header>
      <LetterTable letters={waiting.slice(0, pageSize)} hasConsumers>
        <caption class="hidden">Dead letters</caption>
      </LetterTable>
      {letters.result && waiting.length === 0 && later === undefined && (
        <Empty>There are no later dead letters.</Empty>
      )}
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
    </section>
  )
}

/** True if the topic ends with a dead letter, or has the last one of a consumer. No index finds dead letters. */
function useHasLetters(topic: string, version: string | undefined): boolean {
  const path = pathOf(['v1', 'topics', topic, 'events'], { reverse: true, limit: 1 })
  const newest = useAnswer<EventPage>(path, { version }).result?.events[0]
  const endsWithLetter = newest !== undefined && originOf(newest) !== undefined
  const { result } = useAnswer<CursorList>(newest && !endsWithLetter ? cursorsPath : undefined, {
    everyMs: cursorsRefreshMs,
    isCostly: true,
  })
  return (
    endsWithLetter || (result?.cursors ?? []).some((one) => one.lastDeadLetter?.topic === topic)
  )
}
