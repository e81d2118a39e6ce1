import { EventAttributes } from '../api/event-attributes.js'

/**
 * The attributes of the placeholder for a lost event. It is a redacted event without a type, so whatever
 * handles redacted events handles it too.
 */
export function lostMark(at: Date): EventAttributes {
  const redacted = { at: at.toISOString(), reason: 'lost in a damaged store', lost: true }
  return new EventAttributes(undefined, [], JSON.stringify({ redacted }))
}
