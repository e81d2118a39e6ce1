/** A relay copies an event with its payload and its metadata. A valid mark shows that the payload is an output already. */
import type { LogEvent, NewEvent } from '@goethe/core'
import { markName, markOf } from './output-mark.js'
import { unstoredEvent } from './unstored-event.js'

/** Returns the copy as readers would find it, with the version of its mark. Undefined for any other event. */
export function relayedEvent(
  event: NewEvent,
  topic: string,
): { stored: LogEvent; version: number } | undefined {
  if (Object(event.metadata)[markName] === undefined) return undefined
  try {
    const stored = unstoredEvent(event, topic, 1)
    const mark = markOf(stored)
    return mark && { stored, version: mark.version }
  } catch {
    // The data or the metadata is no JSON, which the usual checks report.
    return undefined
  }
}
