/** Events as the HTTP API sends them. */
import { LogEvent } from '@goethe/core'
import { EventAttributes } from '@goethe/core/internal/api'
import { withTime } from '@goethe/core/internal/format'
import { bytesOfBase64, bytesOfText } from '@goethe/core/internal/text'

export interface EventJson {
  topic: string
  id: string
  sequence: number
  time?: string
  type?: string
  tags?: string[]
  metadata?: object
  payload?: string
  payloadBase64?: string
}

export function eventOfJson(event: EventJson): LogEvent {
  const { topic, sequence, time, type, tags = [], metadata, payload, payloadBase64 } = event
  const hasAttributes = type !== undefined || tags.length > 0 || metadata !== undefined
  const attributes = hasAttributes
    ? new EventAttributes(type, tags, metadata && JSON.stringify(metadata))
    : undefined
  const id = BigInt(event.id)
  return new LogEvent(
    id,
    sequence,
    topic,
    payloadBase64 === undefined ? bytesOfText(payload ?? '') : bytesOfBase64(payloadBase64),
    withTime(attributes, id, time === undefined ? undefined : Date.parse(time)),
  )
}
