/** The metadata that a redacted event has in place of its own. */
import type { EventAttributes } from '../api/event-attributes.js'
import type { Block } from './block.js'

export function redactionMark(at: Date, reason: string): string {
  return JSON.stringify({ redacted: { at: at.toISOString(), reason } })
}

export function isRedacted(attributes: EventAttributes | undefined): boolean {
  return attributes?.metadataJson?.startsWith('{"redacted":{"at":') === true
}

/** Also true for a damaged block, of which nobody can tell. */
export function mayHaveRedactions(block: Block): boolean {
  try {
    return block.attributes?.hasMetadata === true && block.attributes.events().some(isRedacted)
  } catch {
    return true
  }
}
