/** Dialogs for what removes events. Each says first how many. */
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Dialog } from '../parts/dialog.js'
import { countText, durationText, plural, sizeText } from '../parts/quantity.js'
import { timeText, zone } from '../parts/time.js'
import { typedPosition } from '../parts/typed-position.js'
import { useAnswer } from '../parts/use-answer.js'
import type { Cursor } from '../server/answers.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import { may } from '../server/rights.js'
import type { ActionDialogProps } from './action-props.js'
import { type TrimPreview, previewTrim } from './trim-preview.js'

export function RetentionDialog(props: ActionDialogProps): JSX.Element {
  const { topic, description, onChange, onClose } = props
  const { ageMs, bytes, count } = description?.retention ?? {}
  const [age, setAge] = useState(ageMs === undefined ? '' : durationText(ageMs))
  const [size, setSize] = useState(bytes === undefined ? '' : String(bytes))
  const [events, setEvents] = useState(count === undefined ? '' : String(count))
  const isEmpty = [age, size, events].every((text) => text.trim() === '')
  const apply = async (): Promise<void> => {
    const path = pathOf(['v1', 'topics', topic, 'retention'])
    const body = {
      ...(age.trim() !== '' && { ageMs: age.trim() }),
      ...(size.trim() !== '' && { bytes: size.trim() }),
      ...(events.trim() !== '' && { count: Number(events) }),
    }
    await (isEmpty ? call(path, { method: 'DELETE' }) : call(path, { method: 'PUT', body }))
    onChange()
  }
  const removed = Math.max((description?.count ?? 0) - Number(events || Infinity), 0)
  return (
    <Dialog
      title={`Retention of ${topic}`}
      action={isEmpty ? 'Keep everything' : 'Set'}
      isDangerous={!isEmpty}
      onAction={apply}
      onClose={onClose}
    >
      <p>
        The log removes the oldest events when one of these is exceeded. Empty means no bound.
        Consumers and projections can hold their unfinished events for longer.
      </p>
      <Field label="Age" hint="30d" value={age} onChange={setAge} />
      <Field label="Size" hint="10GB" value={size} onChange={setSize} />
      <Field label="Number of events" hint="1000000" value={events} onChange={setEvents} />
      {removed > 0 && (
        <p class="warning">This removes {plural(removed, 'event')} soon. They cannot come back.</p>
      )}
    </Dialog>
  )
}

export function TrimDialog({
  topic,
  description,
  onChange,
  onClose,
}: ActionDialogProps): JSX.Element {
  const [before, setBefore] = useState('')
  const position = typedPosition(before, zone.value)
  const found = useAnswer<TrimPreview>(position || undefined, {
    load: (_key, options) => previewTrim(topic, position, options),
  })
  const event = found.result?.event
  const firstSequence = description?.first?.sequence ?? 0
  const endSequence = event?.sequence ?? (description?.last.sequence ?? 0) + 1
  const removed = found.result === undefined ? undefined : Math.max(endSequence - firstSequence, 0)
  const trim = async (): Promise<void> => {
    const path = pathOf(['v1', 'topics', topic, 'trim'])
    const body = { before: position }
    const { count, heldBy } = await call<{ count: number; heldBy?: string }>(path, {
      method: 'POST',
      body,
    })
    onChange()
    if (heldBy === undefined) return
    // The dialog stays open with this message.
    throw new Error(
      `The trim has removed only ${plural(count, 'event')}, because ${heldBy} holds the rest. To remove those too, release its events on its page.`,
    )
  }
  return (
    <Dialog
      title={`Trim ${topic}`}
      action="Remove"
      isDangerous
      isReady={removed !== undefined && removed > 0}
      onAction={trim}
      onClose={onClose}
    >
      <Field
        label="Remove events before"
        hint="2026-01-31, -30d or an id"
        value={before}
        onChange={setBefore}
      />
      <p role="status" class={removed === undefined ? '' : 'warning'}>
        {removed === undefined
          ? (found.problem ?? 'Enter a time to see what will be lost.')
          : `This removes ${plural(removed, 'event')} of ${countText(description?.count ?? 0)}` +
            (event
              ? `, all before #${event.sequence} of ${timeText(event.time)}.`
              : ': all of them.') +
            (found.result?.keepsOlder
              ? ' Older events that have arrived after that one stay.'
              : '') +
            ' They cannot come back.'}
      </p>
    </Dialog>
  )
}

export function DeleteDialog({ topic, description, onClose }: ActionDialogProps): JSX.Element {
  const [name, setName] = useState('')
  const consumers = useAnswer<{ cursors: Cursor[]; next?: object }>(
    may('consume', topic) ? pathOf(['v1', 'cursors'], { topic }) : undefined,
  )
  // Cursors over several topics outlive the topic.
  const count = consumers.result?.cursors.filter((cursor) => cursor.topic === topic).length ?? 0
  const atLeast = consumers.result?.next ? 'at least ' : ''
  const remove = async (): Promise<void> => {
    await call(pathOf(['v1', 'topics', topic]), { method: 'DELETE' })
    location.hash = '#/topics'
  }
  return (
    <Dialog
      title={`Delete ${topic}`}
      action="Delete for ever"
      isDangerous
      isReady={name === topic}
      onAction={remove}
      onClose={onClose}
    >
      <p class="warning">
        This deletes the topic
        {description !== undefined &&
          ` with ${plural(description.count, 'event')} (${sizeText(description.bytes)})`}
        {count > 0 && ` and the positions of ${atLeast}${plural(count, 'consumer')}`}. Nothing of it
        can come back.
      </p>
      <Field label="Type the name of the topic" hint={topic} value={name} onChange={setName} />
    </Dialog>
  )
}

interface FieldProps {
  readonly label: string
  readonly hint: string
  readonly value: string
  readonly onChange: (value: string) => void
}

function Field({ label, hint, value, onChange }: FieldProps): JSX.Element {
  return (
    <label>
      {label}
      <input
        value={value}
        placeholder={hint}
        onInput={(event) => {
          onChange(event.currentTarget.value)
        }}
      />
    </label>
  )
}
