/** The metadata that a redacted event has in place of its own. */
import type { EventAttributes } from '../api/event-attributes.js'
import type { Block } from './block.js'
import { LogEvent } from '../api/log-event.js'
import { withOriginOf } from './dead-letter-origin.js'
import { lastingKeyTags, storedAttributes } from './key-tags.js'

/** Returns the redacted event, or undefined if the event stays as it is. */
export type Redactor = (event: LogEvent) => LogEvent | undefined

export function redactionMark(at: Date, reason: string): string {
  return JSON.stringify({ redacted: { at: at.toISOString(), reason } })
}

/** The mark of an event that retention cannot trim. The reason alone would not do, because a program may give the same. */
export function expiryMark(at: Date): string {
  return JSON.stringify({ redacted: { at: at.toISOString(), reason: 'retention', expired: true } })
}

/** The event with a mark and some of its tags in place of its content; undefined if it has no more than that. */
export function redactedEvent(
  event: LogEvent,
  mark: string,
  tags: readonly string[],
): LogEvent | undefined {
  const { id, sequence, topic, type, redacted, attributes } = event
  const isBare =
    redacted !== undefined &&
    attributes!.metadataJson === withOriginOf(event, JSON.stringify({ redacted }))
  if (isBare && tags.length === event.tags.length) return undefined
  const kept = [...tags, ...lastingKeyTags(attributes)]
  const marked = storedAttributes(type, kept, withOriginOf(event, mark))
  return new LogEvent(id, sequence, topic, new Uint8Array(0), marked)
}

export function isRedacted(attributes: EventAttributes | undefined): boolean {
  return attributes?.metadataJson?.startsWith('{"redacted":{"at":') === true
}

/** True if a redaction has left nothing to work on. A placeholder for a damaged event must not pass unnoticed. */
export function isErased({ redacted, tags }: LogEvent): boolean {
  return redacted !== undefined && tags.length === 0 && redacted.lost !== true
}

/** Also true for a damaged block, of which nobody can tell. */
export function mayHaveRedactions(block: Block): boolean {
  try {
    return block.attributes?.hasMetadata === true && block.attributes.events().some(isRedacted)
  } catch {
    return true
  }
}
