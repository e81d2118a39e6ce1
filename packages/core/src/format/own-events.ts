/** Copies what the log keeps in memory, so that no reader can change what another one sees. */
import { EventAttributes } from '../api/event-attributes.js'
import { LogEvent } from '../api/log-event.js'

/** The copies have their payloads in one new buffer. */
export function ownEvents(events: readonly LogEvent[]): LogEvent[] {
  let at = 0
  const buffer = new ArrayBuffer(events.reduce((sum, { payload }) => sum + payload.length, 0))
  return events.map(({ id, sequence, topic, payload, attributes }) => {
    const own = new Uint8Array(buffer, at, payload.length)
    own.set(payload)
    at += payload.length
    return new LogEvent(id, sequence, topic, own, attributes && ownAttributes(attributes))
  })
}

export function ownAttributes({ type, tags, metadataJson }: EventAttributes): EventAttributes {
  return new EventAttributes(type, tags.length === 0 ? [] : tags.slice(), metadataJson)
}
