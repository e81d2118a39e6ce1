/** Events as the HTTP API sends them. */
import { LogEvent } from '@goethe/core'
import { EventAttributes, bytesOfBase64, bytesOfText } from '@goethe/core/internal'

export interface EventJson {
  topic: string
  id: string
  sequence: number
  type?: string
  tags?: string[]
  metadata?: object
  payload?: string
  payloadBase64?: string
}

export function eventOfJson(event: EventJson): LogEvent {
  const { topic, id, sequence, type, tags = [], metadata, payload, payloadBase64 } = event
  const hasAttributes = type !== undefined || tags.length > 0 || metadata !== undefined
  return new LogEvent(
    BigInt(id),
    sequence,
    topic,
    payloadBase64 === undefined ? bytesOfText(payload ?? '') : bytesOfBase64(payloadBase64),
    hasAttributes
      ? new EventAttributes(type, tags, metadata && JSON.stringify(metadata))
      : undefined,
  )
}
