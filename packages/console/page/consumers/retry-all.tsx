import type { JSX } from 'preact'
import { Dialog, openDialog } from '../parts/dialog.js'
import { plural } from '../parts/quantity.js'
import type { Cursor } from '../server/answers.js'
import { mayInAll } from '../server/cursors.js'
import { may } from '../server/rights.js'
import { replayLetters } from '../topics/replay-letters.js'
import { topicsText } from './consumer-link.js'
import { letterTopicsOf, placeOfLetters } from '../server/letter-topics.js'

/** The button that gives a consumer its dead letters back, and leaves those of all others. */
export function RetryAll({ cursor }: { cursor: Cursor }): JSX.Element | null {
  const last = cursor.lastDeadLetter
  if (!last || !may('admin', last.topic) || !mayInAll('admin', cursor)) return null
  return (
    <button type="button" class="main" onClick={() => openDialog(<RetryDialog cursor={cursor} />)}>
      Retry all
    </button>
  )
}

function RetryDialog({ cursor }: { cursor: Cursor }): JSX.Element {
  const { topic, consumer, failed = 0 } = cursor
  const wanted = { consumer, consumerTopics: topic, limit: failed }
  return (
    <Dialog
      title={`Retry ${plural(failed, 'failed job')}?`}
      action="Retry"
      onAction={async () => replayLetters(await letterTopicsOf(cursor), [cursor], wanted)}
    >
      <p>
        <b>{consumer}</b> of {topicsText(cursor)} handles its dead letters in{' '}
        {placeOfLetters(cursor)} again, with all their attempts. Those of other consumers stay, and
        so do those in other dead-letter topics.
      </p>
    </Dialog>
  )
}
