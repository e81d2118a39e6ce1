import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Dialog } from '../parts/dialog.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import type { ActionDialogProps } from './action-props.js'
import { appendJson } from './append-json.js'

export function AppendDialog({ topic, onChange, onClose }: ActionDialogProps): JSX.Element {
  const [type, setType] = useState('')
  const [tags, setTags] = useState('')
  const [metadata, setMetadata] = useState('')
  const [payload, setPayload] = useState('')
  const append = async (): Promise<void> => {
    const json = appendJson(topic, { type, tags, metadata, payload })
    await call(pathOf(['v1', 'append-all']), { method: 'POST', json })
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
        Metadata, as a JSON object
        <input
          value={metadata}
          placeholder='{"schemaVersion": 2}'
          onInput={(event) => {
            setMetadata(event.currentTarget.value)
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
