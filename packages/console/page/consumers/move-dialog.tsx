import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Dialog } from '../parts/dialog.js'
import { plural } from '../parts/quantity.js'
import { timeText, zone } from '../parts/time.js'
import { typedPosition } from '../parts/typed-position.js'
import { useAnswer } from '../parts/use-answer.js'
import type { Cursor, EventPage, StoredEvent } from '../server/answers.js'
import { isOverSeveral } from '../server/cursors.js'
import { pathOf } from '../server/path.js'
import { receiptOf } from '../server/places.js'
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
  // A cursor goes by the order of the log, as a read from the position does.
  const found = useAnswer<EventPage>(
    hasPreview && position !== ''
      ? pathOf(['v1', 'topics', topic, 'events'], { from: position, limit: 1 })
      : undefined,
  )
  const event = found.result?.events[0]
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
          (event
            ? effectOf(event, sequence)
            : found.result
              ? 'The consumer continues at the end, with the next new event.'
              : 'The consumer continues with the first event that has arrived from there on.')}
      </p>
    </Dialog>
  )
}

function effectOf(event: StoredEvent, handled: number): string {
  const { sequence, time } = event
  const received = receiptOf(event)
  const receipt = received === undefined ? '' : `, received ${timeText(received)}`
  const next = `The next event is that of ${timeText(time)}${receipt}. `
  if (sequence <= handled)
    return `${next}The consumer gets ${plural(handled - sequence + 1, 'event')} again.`
  const skipped = sequence - handled - 1
  return skipped === 0
    ? next
    : `${next}The consumer never gets the ${plural(skipped, 'event')} before it.`
}
