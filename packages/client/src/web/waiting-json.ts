/** Scheduled events as the HTTP API sends them. */
import type { ConflictingEvents, Recurrence } from '@goethe/core'
import { WaitingEvent } from '@goethe/core/internal/api'
import { type EventJson, eventOfJson } from './read/event-json.js'

export interface WaitingJson extends Omit<EventJson, 'id' | 'sequence'> {
  key: string
  at: string
  position: string
  recurrence?: Recurrence
  unless?: Omit<ConflictingEvents, 'after'> & { after: string }
}

export function waitingOfJson(json: WaitingJson): WaitingEvent {
  const { at, unless } = json
  const { payload, attributes } = eventOfJson({ ...json, id: '0', sequence: 0 })
  return new WaitingEvent({
    ...json,
    at: new Date(at),
    payload,
    attributes,
    unless: unless && { ...unless, after: BigInt(unless.after) },
  })
}
