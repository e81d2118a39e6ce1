import type { JSX } from 'preact'
import { isPlain, loadCursor, mayInAll } from '../server/cursors.js'
import { Dialog, openDialog } from '../parts/dialog.js'
import { type Outcome, done, shortfall } from '../parts/outcome.js'
import type { Cursor } from '../server/answers.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import { topicsText } from './consumer-link.js'
import { purposeOf } from './trouble.js'
import { useManager } from '../parts/use-manager.js'

/** The buttons that set or release the hold of a consumer. Only administrators get them, because a release can lose jobs. */
export function HoldAction({ cursor }: { cursor: Cursor }): JSX.Element | null {
  const manager = useManager(cursor)
  if (purposeOf(cursor) !== undefined || !mayInAll('admin', cursor)) return null
  const mayRelease = manager !== undefined && !manager?.refuses.includes('release')
  const ask = (hold: boolean) => () => openDialog(<HoldDialog cursor={cursor} hold={hold} />)
  return (
    <>
      {!cursor.hold && (
        <button type="button" onClick={ask(true)}>
          Hold events
        </button>
      )}
      {mayRelease && (cursor.hold || cursor.boundedHold) && (
        <button type="button" onClick={ask(false)}>
          Release events
        </button>
      )}
    </>
  )
}

function HoldDialog({ cursor, hold }: { cursor: Cursor; hold: boolean }): JSX.Element {
  const { topic, consumer } = cursor
  const store = async (): Promise<Outcome> => {
    const path = pathOf(['v1', 'topics', topic, 'cursors', consumer, 'hold'])
    const deleted = shortfall(`Somebody has deleted ${consumer} meanwhile.`)
    // A hold would create the cursor again, and keep all events for nobody.
    if (hold && (await loadCursor(cursor, {})) === null) return deleted
    const { exists } = await call<{ exists: boolean }>(path, { method: 'POST', body: { hold } })
    if (!exists && !hold) return deleted
    return done(hold ? `${consumer} holds its events now.` : `Released the events of ${consumer}.`)
  }
  const noun = isPlain(cursor) ? 'uncommitted event' : 'unfinished job'
  const action = hold ? 'Hold' : 'Release'
  return (
    <Dialog
      title={`${action} the events of ${consumer} of ${topicsText(cursor)}?`}
      action={action}
      onAction={store}
    >
      <p>
        {hold
          ? `Retention and trims then keep its oldest ${noun}, and all later events, whatever their age and size.`
          : `Retention and trims can then remove its ${noun}s. Its program may set a hold again at its next start.`}
      </p>
    </Dialog>
  )
}
