import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import type { StoredEvent } from '../server/answers.js'
import { originOf } from '../server/dead-letter.js'
import { CopyButton } from '../parts/copy-button.js'
import { indented } from '../parts/json-text.js'
import { JsonBlock, TextBlock, shownLengthMax } from '../parts/text-block.js'
import { linkToEvent } from './event-links.js'
import { Labels } from './labels.js'
import { hexOf, previewOf } from './previews.js'

interface PreviewProps {
  readonly event: StoredEvent
  /** The short form of the payload. Default: its beginning. */
  readonly text?: string | undefined
}

/** An event among others. A dead letter has the payload of its original, so it shows its error first. */
export function Preview({ event, text }: PreviewProps): JSX.Element {
  const origin = originOf(event)
  return (
    <div>
      {origin && (
        <>
          <span class="badge failed">Dead letter</span> {origin.consumer}: {origin.error}{' '}
        </>
      )}
      <ShortPayload event={event} text={text} />
    </div>
  )
}

/** The short form of the payload, or why it is gone. */
export function ShortPayload({ event, text = previewOf(event) }: PreviewProps): JSX.Element {
  const mark = event.metadata?.['redacted'] as Record<string, unknown> | null | undefined
  const { at, reason, lost } = mark ?? {}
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
  const { topic, id, payload, payloadBase64 = '' } = event
  const { stack, ...deadLetter } = originOf(event) ?? {}
  const hasStack = typeof stack === 'string'
  const metadata = hasStack ? { ...event.metadata, deadLetter } : event.metadata
  const json = useMemo(() => indented(payload ?? '', shownLengthMax), [payload])
  const shown = json ?? payload ?? hexOf(payloadBase64.slice(0, shownLengthMax))
  const kind = json !== undefined ? 'JSON' : payload !== undefined ? 'Text' : 'Bytes'
  return (
    <div class="details">
      <dl>
        {hasStack && (
          <>
            <dt>Stack</dt>
            <dd>
              <pre class="stack" tabIndex={0}>
                {stack}
              </pre>
            </dd>
          </>
        )}
        <dt>Id</dt>
        <dd>{id}</dd>
        <dt>Stored as</dt>
        <dd>
          <a href={linkToEvent(event)}>
            {topic} #{event.sequence}
          </a>
        </dd>
        {(event.type ?? event.tags) !== undefined && (
          <>
            <dt>Type and tags</dt>
            <dd>
              <Labels event={event} topic={topic} />
            </dd>
          </>
        )}
        <dt>{kind}</dt>
        <dd>
          <TextBlock text={payload ?? payloadBase64} shown={shown} />
        </dd>
        {metadata !== undefined && (
          <>
            <dt>Metadata</dt>
            <dd>
              <JsonBlock value={metadata} />
            </dd>
          </>
        )}
      </dl>
      <CopyButton text={payload ?? payloadBase64} label="Copy payload" />
    </div>
  )
}
