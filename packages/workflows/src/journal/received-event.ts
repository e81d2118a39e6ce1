/** `waitFor` stores a copy of its event, so that a replay needs neither a search nor the event's topic. */
import { type BasicLogApi, LogEvent } from '@goethe/core'
import { EventAttributes, type SchemaHooks, checkedEventKey } from '@goethe/core/internal/api'
import { withTime } from '@goethe/core/internal/format'
import { bytesOfBase64, bytesOfText } from '@goethe/core/internal/text'

export type ReceivedEvent = ReturnType<LogEvent['toJSON']>

export function eventOfReceived(log: BasicLogApi, received: ReceivedEvent): LogEvent {
  const { id, sequence, topic, time, type, tags = [], metadata } = received
  const attributes = new EventAttributes(type, tags, metadata && JSON.stringify(metadata))
  const timed = withTime(attributes, BigInt(id), Date.parse(time))
  const event = new LogEvent(BigInt(id), sequence, topic, payloadOf(received), timed)
  return (log as Partial<SchemaHooks>)[checkedEventKey]?.(event) ?? event
}

function payloadOf({ payload, payloadBase64 = '' }: ReceivedEvent): Uint8Array {
  if (payload !== undefined) return bytesOfText(payload)
  return bytesOfBase64(payloadBase64)
}
