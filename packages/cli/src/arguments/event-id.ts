import { eventIdOfText } from '@goethe/core/internal/arguments'
import { valueOfText } from './parsed-text.js'

/** Parses the id of an event from decimal digits. */
export function parseEventId(digits: string): bigint {
  return valueOfText(eventIdOfText(digits))
}
