/** Waiting events as the HTTP API sends them. */
import type { ConflictingEvents } from '@goethe/core'
import { WaitingEvent } from '@goethe/core/contract'
import { type EventJson, eventOfJson } from './read/event-json.js'

export interface WaitingJson extends Omit<EventJson, 'id' | 'sequence'> {
  key: string
  at: string
  position: string
  unless?: Omit<ConflictingEvents, 'after'> & { after: string }
}

export function waitingOfJson(json: WaitingJson): WaitingEvent {
  const { topic, key, at, position, unless } = json
  const { payload, attributes } = eventOfJson({ ...json, id: '0', sequence: 0 })
  return new WaitingEvent({
    topic,
    key,
    at: new Date(at),
    position,
    payload,
    attributes,
    unless: unless && { match: unless.match, in: unless.in, after: BigInt(unless.after) },
  })
}
