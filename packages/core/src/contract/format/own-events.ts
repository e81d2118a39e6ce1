/** Copies what the log keeps in memory, so that no reader can change what another one sees. */
import type { EventAttributes } from '../api/event-attributes.js'
import { LogEvent } from '../api/log-event.js'
import { storedAttributes } from './key-tags.js'

/** The copies have their payloads in one new buffer. */
export function ownEvents(events: readonly LogEvent[]): LogEvent[] {
  const buffer = new ArrayBuffer(payloadBytesOf(events))
  const copies: LogEvent[] = []
  for (let index = 0, at = 0; index < events.length; index++) {
    const { id, sequence, topic, payload, attributes } = events[index]!
    const own = new Uint8Array(buffer, at, payload.length)
    own.set(payload)
    at += payload.length
    copies.push(new LogEvent(id, sequence, topic, own, attributes && ownAttributes(attributes)))
  }
  return copies
}

function payloadBytesOf(events: readonly LogEvent[]): number {
  let bytes = 0
  for (let index = 0; index < events.length; index++) bytes += events[index]!.payload.length
  return bytes
}

function ownAttributes({ type, storedTags: tags, metadataJson }: EventAttributes): EventAttributes {
  return storedAttributes(type, tags.length === 0 ? [] : tags.slice(), metadataJson)
}
