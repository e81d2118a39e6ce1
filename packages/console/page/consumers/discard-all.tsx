import { discardedLettersMax } from '@goethe/core/internal/basics'
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { Dialog, openDialog } from '../parts/dialog.js'
import { type Outcome, done, shortfall } from '../parts/outcome.js'
import { countText, plural } from '../parts/quantity.js'
import type { Cursor } from '../server/answers.js'
import { mayInAll } from '../server/cursors.js'
import { describeTopic } from '../server/describe-topic.js'
import { firstEvent } from '../server/first-event.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import { may } from '../server/rights.js'
import { topicsText } from './consumer-link.js'
import { letterTopicsOf, placeOfLetters } from '../server/letter-topics.js'
import { findLetters } from './own-letters.js'

/** The button that discards the dead letters of a consumer, and leaves those of all others. */
export function DiscardAll({ cursor }: { cursor: Cursor }): JSX.Element | null {
  const last = cursor.lastDeadLetter
  if (!last || !may('admin', last.topic) || !mayInAll('admin', cursor)) return null
  return (
    <button type="button" onClick={() => openDialog(<DiscardDialog cursor={cursor} />)}>
      Discard all
    </button>
  )
}

/** A job that fails after the dialog has opened stays, because the operator has not seen it. */
function DiscardDialog({ cursor }: { cursor: Cursor }): JSX.Element {
  const [count, setCount] = useState<number>()
  const [closing] = useState(() => new AbortController())
  useEffect(() => () => closing.abort(), [closing])
  return (
    <Dialog
      title={`Discard ${plural(cursor.failed ?? 0, 'failed job')}?`}
      action="Discard"
      dismissal={count === undefined ? 'Cancel' : 'Stop'}
      isDangerous
      onAction={() => discardLetters(cursor, closing.signal, setCount)}
    >
      <p>
        <b>{cursor.consumer}</b> of {topicsText(cursor)} never gets these jobs back. Their copies
        stay in {placeOfLetters(cursor)}, and the dead letters of other consumers do not change.
      </p>
      <p role="status">{count !== undefined && `${countText(count)} discarded so far`}</p>
    </Dialog>
  )
}

async function discardLetters(
  cursor: Cursor,
  signal: AbortSignal,
  onCount: (count: number) => void,
): Promise<Outcome> {
  let count = 0
  // Requests are not aborted, so that the count is right after a stop.
  for await (const { topic, ids } of letterPages(cursor, signal)) {
    const path = pathOf(['v1', 'topics', topic, 'discard'])
    count += (await call<{ count: number }>(path, { method: 'POST', body: { ids } })).count
    onCount(count)
    if (count >= cursor.failed!) break
  }
  if (count >= cursor.failed!) return done(`Discarded ${plural(count, 'failed job')}.`)
  const reason = signal.aborted
    ? 'The dialog was closed before the end.'
    : 'The others are in another dead-letter topic, or were retried, discarded or removed meanwhile.'
  return shortfall(
    `Discarded ${countText(count)} of ${plural(cursor.failed!, 'failed job')}. ${reason}`,
  )
}

/** Yields the ids of the consumer's dead letters, up to the last one that `cursor` knows. */
async function* letterPages(
  cursor: Cursor,
  signal: AbortSignal,
): AsyncGenerator<{ topic: string; ids: string[] }> {
  const last = cursor.lastDeadLetter!
  const newest = await firstEvent(
    { topic: last.topic, from: `seq:${last.sequence}`, reverse: true },
    {},
  )
  if (newest === undefined) return
  // The search may also find dead letters that were retried or discarded, so it must not end at the count of failed
  // jobs.
  const owner = { ...cursor, failed: Infinity }
  for (const topic of await letterTopicsOf(cursor)) {
    let sequence =
      topic === last.topic ? last.sequence : (await describeTopic(topic, {}))?.last.sequence
    while (sequence !== undefined) {
      const { letters, next } = await findLetters(
        owner,
        { topic, sequence },
        {},
        discardedLettersMax,
      )
      if (signal.aborted) return
      const ids = letters.map(({ event }) => event.id)
      yield { topic, ids: ids.filter((id) => BigInt(id) <= BigInt(newest.id)) }
      sequence = next
    }
  }
}
