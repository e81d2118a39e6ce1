import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Dialog } from '../parts/dialog.js'
import { Field } from '../parts/field.js'
import { type Outcome, done } from '../parts/outcome.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import { appendJson } from './append-json.js'

export function AppendDialog({ topic }: { topic: string }): JSX.Element {
  const [type, setType] = useState('')
  const [tags, setTags] = useState('')
  const [metadata, setMetadata] = useState('')
  const [payload, setPayload] = useState('')
  const append = async (): Promise<Outcome> => {
    const json = appendJson(topic, { type, tags, metadata, payload })
    await call(pathOf(['v1', 'append-all']), { method: 'POST', json })
    return done(`Appended the event to ${topic}.`)
  }
  return (
    <Dialog
      title={`Append to ${topic}`}
      action="Append"
      isReady={(type + tags + metadata).trim() + payload !== ''}
      onAction={append}
    >
      <Field label="Type" hint="OrderPlaced" value={type} onChange={setType} />
      <Field label="Tags, separated by spaces" hint="order:17" value={tags} onChange={setTags} />
      <Field
        label="Metadata, as a JSON object"
        hint='{"schemaVersion": 2}'
        value={metadata}
        onChange={setMetadata}
      />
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
