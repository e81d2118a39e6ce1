import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Dialog } from '../parts/dialog.js'
import { plural } from '../parts/quantity.js'
import type { Cursor } from '../server/answers.js'
import { mayInAll } from '../server/cursors.js'
import { may } from '../server/rights.js'
import { replayLetters } from '../topics/replay-letters.js'
import { topicsText } from './consumer-link.js'

/** The button that gives a consumer its dead letters back, and leaves those of all others. */
export function RetryAll({ cursor }: { cursor: Cursor }): JSX.Element {
  const { topic, consumer, failed = 0, lastDeadLetter: last } = cursor
  // The dialog must stay with its topic and its error while the counts change.
  const [asked, setAsked] = useState<{ letters: string; count: number }>()
  return (
    <>
      {last && may('admin', last.topic) && mayInAll('admin', cursor) && (
        <button
          type="button"
          class="main"
          onClick={() => setAsked({ letters: last.topic, count: failed })}
        >
          Retry all
        </button>
      )}
      {asked && (
        <Dialog
          title={`Retry ${plural(asked.count, 'failed job')}?`}
          action="Retry"
          onAction={() =>
            replayLetters(asked.letters, [cursor], { consumer, consumerTopics: topic })
          }
          onClose={() => setAsked(undefined)}
        >
          <p>
            <b>{consumer}</b> of {topicsText(cursor)} handles its dead letters in {asked.letters}{' '}
            again, with all their attempts. Those of other consumers stay.
          </p>
        </Dialog>
      )}
    </>
  )
}
