/** The metadata that a redacted event has in place of its own. */
import type { EventAttributes } from '../api/event-attributes.js'

export function redactionMark(at: Date, reason: string): string {
  return JSON.stringify({ redacted: { at: at.toISOString(), reason } })
}

export function isRedacted(attributes: EventAttributes | undefined): boolean {
  return attributes?.metadataJson?.startsWith('{"redacted":{"at":') === true
}
