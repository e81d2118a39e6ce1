import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Dialog } from '../parts/dialog.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import type { ActionDialogProps } from './action-props.js'
import { tagsOfText } from './tag-list.js'

export function AppendDialog({ topic, onChange, onClose }: ActionDialogProps): JSX.Element {
  const [type, setType] = useState('')
  const [tags, setTags] = useState('')
  const [payload, setPayload] = useState('')
  const append = async (): Promise<void> => {
    const event = {
      payload,
      ...(type.trim() !== '' && { type: type.trim() }),
      ...(tags.trim() !== '' && { tags: tagsOfText(tags) }),
    }
    const body = { entries: [{ topic, events: [event] }] }
    await call(pathOf(['v1', 'append-all']), { method: 'POST', body })
    onChange()
  }
  return (
    <Dialog title={`Append to ${topic}`} action="Append" onAction={append} onClose={onClose}>
      <label>
        Type
        <input
          value={type}
          placeholder="OrderPlaced"
          onInput={(event) => {
            setType(event.currentTarget.value)
          }}
        />
      </label>
      <label>
        Tags, separated by spaces
        <input
          value={tags}
          placeholder="order:17"
          onInput={(event) => {
            setTags(event.currentTarget.value)
          }}
        />
      </label>
      <label>
        Payload
        <textarea
          rows={6}
          value={payload}
          onInput={(event) => {
            setPayload(event.currentTarget.value)
          }}
        />
      </label>
    </Dialog>
  )
}
