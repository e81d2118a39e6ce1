import type { NewEvent, Payload } from '@goethe/core'
import { newEventFields } from '@goethe/core/internal/append'
import { plainCopy } from '@goethe/core/internal/arguments'
import { isBytes } from '@goethe/core/internal/support'

/** What `append` takes: one event or several, as payloads or as objects. */
export type NewEvents = Payload | NewEvent | readonly (Payload | NewEvent)[]

/** Returns the events of an append, each replaced by what a function returns for it. */
export function mapEvents(
  events: NewEvents,
  replace: (event: Payload | NewEvent) => Payload | NewEvent,
): NewEvents {
  return Array.isArray(events)
    ? (events as (Payload | NewEvent)[]).map((event) => replace(event))
    : replace(events as Payload | NewEvent)
}

/**
 * Returns an event with more fields in its metadata. A wrong event stays as it is, so that the log
 * refuses it and describes what the program passed.
 */
export function withMetadata(event: Payload | NewEvent, fields: object): Payload | NewEvent {
  if (typeof event === 'string' || isBytes(event)) {
    return { payload: event, metadata: fields }
  }
  const plain = plainEvent(event)
  if (plain === undefined || !isPlain(plain.metadata ?? {})) return event
  return { ...plain, metadata: { ...plain.metadata, ...fields } }
}

/** Returns a copy that is safe to spread. Undefined for what the log takes for no event, such as a Date or a Blob. */
export function plainEvent(event: NewEvent): NewEvent | undefined {
  if (typeof event !== 'object' || Array.isArray(event)) return undefined
  for (const _ in event) return plainCopy(event, newEventFields)
  return undefined
}

/** Whether JSON shows the fields of a value, which is not so for an array or a Date. */
function isPlain(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false
  return !Array.isArray(value) && typeof (value as { toJSON?: unknown }).toJSON !== 'function'
}
