/** Extracts the events of a body by its content type and headers. */
import type { IncomingHttpHeaders } from 'node:http'
import { GoetheError, type NewEvent } from '@goethe/core'
import { elementsOfJson } from '@goethe/protocol/text'
import { cloudEventsOfBody } from './cloud-event-bodies.js'
import { contentTypeOf, isStoredAsUtf8 } from './content-type.js'
import { eventOfJson } from './event-input.js'
import { parseJson, textOfBody, utf8OfBody } from './exact-json.js'

/** The content types in use for JSON lines. */
const lineTypes = new Set([
  'application/x-ndjson',
  'application/ndjson',
  'application/jsonl',
  'application/x-jsonlines',
  'application/jsonlines',
])

/**
 * Returns several events for a JSON array, JSON lines or a batch of CloudEvents, and one event for
 * any other body. `onlyData` is for CloudEvents. Throws GOETHE_INVALID_ARGUMENT.
 */
export function eventsOfBody(
  body: Uint8Array,
  headers: IncomingHttpHeaders,
  onlyData = false,
): Uint8Array | NewEvent | (Uint8Array | NewEvent)[] {
  const cloudEvents = cloudEventsOfBody(body, headers, onlyData)
  if (cloudEvents !== undefined) return cloudEvents
  const { type, charset } = contentTypeOf({ headers })
  if (lineTypes.has(type)) return some(eventsOfLines(textOfBody(body, 'The body', charset)))
  if (type === 'application/json') {
    const text = textOfBody(body, 'The body', charset)
    if (Array.isArray(parseJson(text, 'The body'))) return some(eventsOfList(text))
  }
  return isStoredAsUtf8(type) ? utf8OfBody(body, charset) : body
}

function eventsOfList(text: string): (Uint8Array | NewEvent)[] {
  return elementsOfJson(text).map((event, index) => eventOfJson(event, `The event [${index}]`))
}

function eventsOfLines(text: string): (Uint8Array | NewEvent)[] {
  const found: (Uint8Array | NewEvent)[] = []
  for (const [index, line] of text.split('\n').entries()) {
    if (/^[ \t\r]*$/.test(line)) continue
    const place = `Line ${index + 1}`
    parseJson(line, place)
    found.push(eventOfJson(line, place))
  }
  return found
}

function some<Event>(found: Event[]): Event[] {
  if (found.length > 0) return found
  throw new GoetheError('GOETHE_INVALID_ARGUMENT', 'The body contains no event')
}
