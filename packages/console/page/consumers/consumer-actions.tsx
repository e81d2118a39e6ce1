import type { JSX } from 'preact'
import { Dialog, openDialog } from '../parts/dialog.js'
import { type Outcome, done } from '../parts/outcome.js'
import { outcomeForWorkers } from '../parts/worker-outcome.js'
import type { Cursor } from '../server/answers.js'
import { isPlain, mayInAll } from '../server/cursors.js'
import { replayConsumer } from '../server/dead-letter.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import { topicsText } from './consumer-link.js'
import { MoveDialog } from './move-dialog.js'
import { waitingText } from './trouble-badges.js'
import { useManager } from '../parts/use-manager.js'

type Action = 'Pause' | 'Resume' | 'Move'

/**
 * The buttons that pause, resume or move a consumer. A cursor may have a manager, the projection or workflow journal
 * that it belongs to, and that may refuse some of them. A plain cursor has no workers, and so nothing to pause.
 */
export function ConsumerActions({ cursor }: { cursor: Cursor }): JSX.Element {
  const manager = useManager(cursor)
  const isOffered = (action: Action): boolean =>
    action === 'Resume' ||
    (manager !== undefined && !manager?.refuses.includes(action === 'Move' ? 'move' : 'pause'))
  const dialogOf = (action: Action): JSX.Element =>
    action === 'Move' ? (
      <MoveDialog cursor={cursor} />
    ) : (
      <PauseDialog cursor={cursor} action={action} />
    )
  return (
    <>
      {actionsOf(cursor)
        .filter(isOffered)
        .map((action) => (
          <button key={action} type="button" onClick={() => openDialog(dialogOf(action))}>
            {action}
          </button>
        ))}
    </>
  )
}

/** Says why a cursor of a projection or of workflows has no Move, and what to do instead. */
export function ManagerNote({ cursor }: { cursor: Cursor }): JSX.Element | null {
  const manager = useManager(cursor)
  return manager ? <p class="quiet">You cannot move this cursor. {manager.advice}</p> : null
}

function PauseDialog({ cursor, action }: { cursor: Cursor; action: Action }): JSX.Element {
  const { topic, consumer } = cursor
  const pauseOrResume = async (): Promise<Outcome> => {
    const path = pathOf(['v1', 'topics', topic, 'cursors', consumer, action.toLowerCase()])
    await call(path, { method: 'POST', body: {} })
    if (action === 'Pause') return done(`Paused ${consumer}.`)
    const text = `Resumed ${consumer}.`
    return isPlain(cursor) ? done(text) : outcomeForWorkers(text, [cursor])
  }
  return (
    <Dialog
      title={`${action} ${consumer} of ${topicsText(cursor)}?`}
      action={action}
      onAction={pauseOrResume}
    >
      <p>
        {action === 'Pause'
          ? 'Its workers finish their running events, and start no others until you resume it. The pause survives restarts.'
          : `Its workers continue with the waiting jobs (${waitingText(cursor)}).`}
      </p>
    </Dialog>
  )
}

function actionsOf(cursor: Cursor): Action[] {
  if (!mayInAll('consume', cursor)) return []
  if (cursor.consumer === replayConsumer) return ['Move']
  if (cursor.paused) return ['Resume', 'Move']
  return isPlain(cursor) ? ['Move'] : ['Pause', 'Move']
}
