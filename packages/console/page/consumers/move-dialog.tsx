import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Dialog } from '../parts/dialog.js'
import { plural } from '../parts/quantity.js'
import { timeText, zone } from '../parts/time.js'
import { typedPosition } from '../parts/typed-position.js'
import { useAnswer } from '../parts/use-answer.js'
import type { Cursor, StoredEvent } from '../server/answers.js'
import { isOverSeveral } from '../server/cursors.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import { may } from '../server/rights.js'

interface MoveDialogProps {
  readonly cursor: Cursor
  readonly onMoved: () => void
  readonly onClose: () => void
}

/** Moves a consumer to another event, and says first which events it gets again or never. */
export function MoveDialog({ cursor, onMoved, onClose }: MoveDialogProps): JSX.Element {
  const { topic, consumer, sequence } = cursor
  const [to, setTo] = useState('')
  const position = typedPosition(to, zone.value)
  const hasPreview = !isOverSeveral(cursor) && may('read', topic)
  const found = useAnswer<{ event: StoredEvent | null }>(
    hasPreview && position !== ''
      ? pathOf(['v1', 'topics', topic, 'seek'], { at: position })
      : undefined,
  )
  const event = found.result?.event
  const move = async (): Promise<void> => {
    const path = pathOf(['v1', 'topics', topic, 'cursors', consumer, 'seek'])
    await call(path, { method: 'POST', body: { to: position } })
    onMoved()
  }
  return (
    <Dialog
      title={`Move ${consumer}`}
      action="Move"
      isDangerous
      isReady={position !== '' && found.problem === undefined}
      onAction={move}
      onClose={onClose}
    >
      <label>
        Continue at
        <input
          value={to}
          placeholder="start, end, 2026-01-31 or an id"
          onInput={(input) => {
            setTo(input.currentTarget.value)
          }}
        />
      </label>
      <p role="status" class={event ? 'warning' : ''}>
        {found.problem ??
          (event ? effectOf(event, sequence) : 'The consumer continues with the nearest event.')}
      </p>
    </Dialog>
  )
}

function effectOf({ sequence, time }: StoredEvent, handled: number): string {
  const next = `The next event is that of ${timeText(time)}. `
  if (sequence <= handled)
    return `${next}The consumer gets ${plural(handled - sequence + 1, 'event')} again.`
  const skipped = sequence - handled - 1
  return skipped === 0
    ? next
    : `${next}The consumer never gets the ${plural(skipped, 'event')} before it.`
}
