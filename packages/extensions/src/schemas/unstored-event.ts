import { LogEvent, type NewEvent } from '@goethe/core'
import { EventAttributes } from '@goethe/core/internal/api'
import { isBytes } from '@goethe/core/internal/support'
import { jsonOf } from './data-fields.js'

declare class TextEncoder {
  encode(text: string): Uint8Array
}

/** Returns a caller's event as if the log had just stored it. */
export function unstoredEvent(
  event: NewEvent,
  topic: string,
  sequence: number,
  id = BigInt(Date.now()) * 1_000_000n,
): LogEvent {
  const { type, tags = [], metadata, payload } = event
  const attributes = new EventAttributes(type, tags, JSON.stringify({ ...metadata }))
  const bytes = isBytes(payload) ? payload : new TextEncoder().encode(jsonOf(event))
  return new LogEvent(id, sequence, topic, bytes, attributes)
}
