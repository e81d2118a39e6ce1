import type { JSX } from 'preact'
import type { StoredEvent } from '../server/answers.js'
import { CopyButton } from '../parts/copy-button.js'
import { indented } from './json-text.js'
import { Labels } from './labels.js'

const previewLength = 300

/** The beginning of a payload, on one line. */
export function previewOf({
  payload,
  payloadBase64 = '',
}: Pick<StoredEvent, 'payload' | 'payloadBase64'>): string {
  if (payload === undefined) return hexOf(bytesOf(payloadBase64).subarray(0, 32))
  return payload.slice(0, previewLength)
}

/** The beginning of the payload, or why it is gone. */
export function Preview({ event }: { event: StoredEvent }): JSX.Element {
  const mark = event.metadata?.['redacted'] as Record<string, unknown> | null | undefined
  const { at, reason, lost } = mark ?? {}
  const text = previewOf(event)
  if (text !== '' || typeof at !== 'string' || typeof reason !== 'string') return <>{text}</>
  return (
    <>
      <span class={lost ? 'badge failed' : 'badge redacted'}>{lost ? 'Lost' : 'Redacted'}</span>{' '}
      {reason}
    </>
  )
}

/** The whole event, with its payload as JSON, text or bytes. */
export function EventDetails({ event }: { event: StoredEvent }): JSX.Element {
  const { topic, id, metadata, payload, payloadBase64 = '' } = event
  const json = payload === undefined ? undefined : indented(payload)
  const text = json ?? payload ?? hexOf(bytesOf(payloadBase64))
  const kind = json !== undefined ? 'JSON' : payload !== undefined ? 'Text' : 'Bytes'
  return (
    <div class="details">
      <dl>
        <dt>Id</dt>
        <dd>{id}</dd>
        <dt>Topic</dt>
        <dd>{topic}</dd>
        {(event.type ?? event.tags) !== undefined && (
          <>
            <dt>Type and tags</dt>
            <dd>
              <Labels event={event} topic={topic} />
            </dd>
          </>
        )}
        {metadata !== undefined && (
          <>
            <dt>Metadata</dt>
            <dd>
              <pre>{JSON.stringify(metadata, undefined, 2)}</pre>
            </dd>
          </>
        )}
        <dt>{kind}</dt>
        <dd>
          <pre tabIndex={0}>{text}</pre>
        </dd>
      </dl>
      <CopyButton text={payload ?? payloadBase64} label="Copy payload" />
    </div>
  )
}

function bytesOf(base64: string): Uint8Array {
  return Uint8Array.from(atob(base64), (character) => character.charCodeAt(0))
}

function hexOf(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join(' ')
}
