/** Parses the body of an append to several topics. */
import { itemCosts } from '@goethe/protocol'
import {
  checkJsonText,
  countValues,
  elementsOfJson,
  parseExactText,
  quoteJsonMembers,
  textOfBody,
} from '@goethe/protocol/text'
import type { Spend } from './body-cost.js'

/**
 * Parses `{ "entries": [{ "topic": …, "events": […] }] }`. Each event stays the JSON text that the
 * client has sent, so that its numbers keep their digits. Throws GOETHE_INVALID_ARGUMENT.
 */
export function parseEntriesBody(
  body: Uint8Array,
  charset: string | undefined,
  spend: Spend,
): unknown {
  const text = textOfBody(body, 'The body', charset)
  checkJsonText(text, 'The body')
  const quoted = quoteJsonMembers(text, 'events', () => spend(itemCosts.append))
  spend(itemCosts.described * countValues(quoted, 'The body'))
  const parsed = parseExactText(quoted, 'The body')
  const { entries } = (parsed ?? {}) as { entries?: unknown }
  for (const entry of Array.isArray(entries) ? (entries as unknown[]) : []) {
    const holder = (entry ?? {}) as { events?: unknown }
    if (typeof holder.events === 'string') holder.events = textsOfEvents(holder.events, spend)
  }
  return parsed
}

/** Leaves a value that is not an array to the schema, which refuses it. */
function textsOfEvents(json: string, spend: Spend): unknown {
  if (json.startsWith('[')) return elementsOfJson(json, () => spend(itemCosts.event))
  spend(itemCosts.value * countValues(json, 'The body'))
  return JSON.parse(json)
}
