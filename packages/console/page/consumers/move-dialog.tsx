import { positionOfText } from '@goethe/core/internal/arguments'
import type { ParsedText } from '@goethe/core/internal/text'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { ActionPreview, usePreview } from '../parts/action-preview.js'
import { Dialog } from '../parts/dialog.js'
import { Field } from '../parts/field.js'
import { type Outcome, done, shortfall } from '../parts/outcome.js'
import { plural } from '../parts/quantity.js'
import { timeText, zone } from '../parts/time.js'
import { typedPosition } from '../parts/typed-values.js'
import { type CursorName, isOverSeveral, loadCursor } from '../server/cursors.js'
import { pathOf } from '../server/path.js'
import { receiptOf } from '../server/places.js'
import { call } from '../server/request.js'
import { type Move, previewMove, updateMove } from './move-preview.js'

const deletedText = 'Somebody has deleted this consumer.'

/** Moves a consumer to another event, and says first which events it gets again or never. */
export function MoveDialog({ cursor }: { cursor: CursorName }): JSX.Element {
  const { topic, consumer } = cursor
  const [text, setText] = useState('')
  const parsed = text.trim() === '' ? undefined : parseTarget(text, cursor)
  const position = parsed && 'value' in parsed ? parsed.value : undefined
  const preview = usePreview(position, (to, options) => previewMove(cursor, to, options))
  const move = async (): Promise<Outcome> => {
    const path = pathOf(['v1', 'topics', topic, 'cursors', consumer, 'seek'])
    const result = preview.result && (await updateMove(cursor, preview.result))
    // A move would create the cursor again.
    const isDeleted =
      result === undefined ? (await loadCursor(cursor, {})) === null : result === null
    if (isDeleted) return shortfall(deletedText)
    await call(path, { method: 'POST', body: { to: result?.to ?? position } })
    return done(`Moved ${consumer}.${result ? ` ${effectText(result)}` : ''}`)
  }
  return (
    <Dialog
      title={`Move ${consumer}`}
      action="Move"
      isDangerous
      isReady={preview.isShown && preview.result !== null}
      onAction={move}
    >
      <Field
        label="Continue at"
        hint="start, end, 2026-01-31, #42 or an id"
        value={text}
        parsed={parsed}
        onChange={setText}
      />
      <ActionPreview
        preview={preview}
        textOf={(found) => (found ? targetText(found) + effectText(found) : deletedText)}
      />
    </Dialog>
  )
}

function parseTarget(text: string, cursor: CursorName): ParsedText<string> {
  const position = typedPosition(text, zone.value)
  const parsed = positionOfText(position, 0n)
  const isSequence = 'value' in parsed && typeof parsed.value === 'number'
  if (position.startsWith('cursor:') || (isSequence && isOverSeveral(cursor)))
    return { expected: 'start, end, a time or an id' }
  return 'value' in parsed ? { value: position } : parsed
}

function targetText({ event, isEnd }: Move): string {
  if (event === undefined) return isEnd ? 'This is the end, so the next event is a new one. ' : ''
  const received = receiptOf(event)
  const receipt = received === undefined ? '' : `, received ${timeText(received)}`
  return `The next event is that of ${timeText(event.time)}${receipt}. `
}

function effectText({ skipped: { count, bound }, repeated }: Move): string {
  const skipped = bound ? `${bound} ${plural(count, 'event')}` : count > 0 && plural(count, 'event')
  const again =
    repeated === 'some' ? 'its finished events from there on' : `up to ${plural(repeated, 'event')}`
  return (
    (skipped ? `It never gets ${skipped}.` : 'It skips no event.') +
    (repeated === 0 ? '' : ` It gets ${again} again.`)
  )
}
