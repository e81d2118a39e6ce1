import type { Expectation } from '@goethe/core'
import { InvalidArgumentError } from 'commander'
import { parseEventId } from './event-id.js'

/** Parses a value of --expect: `empty`, `exists`, the id of the topic's last event, or its sequence. */
export function parseExpectation(text: string): Expectation {
  if (text === 'empty' || text === 'exists') return text
  const [, digits] = /^(?:seq:)?(\d{1,16})$/.exec(text) ?? []
  if (digits !== undefined) return Number(digits)
  if (/^\d{17,}$/.test(text)) return parseEventId(text)
  throw new InvalidArgumentError(
    "It must be 'empty', 'exists', or the sequence or id of the last event of the topic.",
  )
}
