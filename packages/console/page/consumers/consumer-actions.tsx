import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Dialog } from '../parts/dialog.js'
import { plural } from '../parts/quantity.js'
import type { Cursor } from '../server/answers.js'
import { replayConsumer, topicsOf } from '../server/cursors.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import { may } from '../server/rights.js'
import { topicsText } from './consumer-link.js'
import { MoveDialog } from './move-dialog.js'

type Action = 'Pause' | 'Resume' | 'Move'

interface ConsumerActionsProps {
  readonly cursor: Cursor
  readonly onChange: () => void
}

/** The cell that pauses, resumes or moves a consumer. */
export function ConsumerActions({ cursor, onChange }: ConsumerActionsProps): JSX.Element {
  const { topic, consumer, lag } = cursor
  const [asked, setAsked] = useState<Action>()
  const close = (): void => {
    setAsked(undefined)
  }
  const pauseOrResume = async (): Promise<void> => {
    const path = pathOf(['v1', 'topics', topic, 'cursors', consumer, asked!.toLowerCase()])
    await call(path, { method: 'POST', body: {} })
    onChange()
  }
  return (
    <td class="buttons">
      {actionsOf(cursor).map((action) => (
        <button
          key={action}
          type="button"
          onClick={() => {
            setAsked(action)
          }}
        >
          {action}
        </button>
      ))}
      {asked === 'Move' && <MoveDialog cursor={cursor} onMoved={onChange} onClose={close} />}
      {(asked === 'Pause' || asked === 'Resume') && (
        <Dialog
          title={`${asked} ${consumer} of ${topicsText(cursor)}?`}
          action={asked}
          onAction={pauseOrResume}
          onClose={close}
        >
          <p>
            {asked === 'Pause'
              ? 'Its workers finish their running events, and start no others until you resume it. The pause survives restarts.'
              : `Its workers continue, with a lag of ${plural(lag, 'event')}.`}
          </p>
        </Dialog>
      )}
    </td>
  )
}

function actionsOf(cursor: Cursor): Action[] {
  if (!topicsOf(cursor).every((topic) => may('consume', topic))) return []
  if (cursor.consumer === replayConsumer) return ['Move']
  return [cursor.paused ? 'Resume' : 'Pause', 'Move']
}
