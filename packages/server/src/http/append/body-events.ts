/** Extracts the events of a body by its content type and headers. */
import type { IncomingHttpHeaders } from 'node:http'
import { GoetheError, type NewEvent } from '@goethe/core'
import { itemCosts } from '@goethe/protocol'
import {
  checkJsonText,
  elementsOfJson,
  envelopeProblem,
  envelopeProblemOfBytes,
  textOfBody,
  utf8OfBody,
} from '@goethe/protocol/text'
import type { Spend } from '../bodies/body-cost.js'
import { cloudEventsOfBody } from './cloud-event-bodies.js'
import { contentTypeOf, isStoredAsUtf8 } from '../bodies/content-type.js'
import { eventOfJson } from './event-input.js'

/** The content types in use for JSON lines. */
const lineTypes = new Set([
  'application/x-ndjson',
  'application/ndjson',
  'application/jsonl',
  'application/x-jsonlines',
  'application/jsonlines',
])

/** What curl and `fetch` send unless their caller names a type. */
const defaultTypes = new Set(['application/x-www-form-urlencoded', 'text/plain'])

/**
 * Returns several events for a JSON array, JSON lines or a batch of CloudEvents, and one event for
 * any other body. `onlyData` is for CloudEvents, and `hasLabels` says that the query has a type or tags.
 * Relative times refer to `now`. `spend` counts each item before it is parsed, and throws if there are too many.
 * Throws GOETHE_INVALID_ARGUMENT.
 */
export function eventsOfBody(
  body: Uint8Array,
  headers: IncomingHttpHeaders,
  now: bigint,
  spend: Spend,
  { onlyData = false, hasLabels }: { onlyData: boolean | undefined; hasLabels: boolean },
): Uint8Array | NewEvent | (Uint8Array | NewEvent)[] {
  const cloudEvents = cloudEventsOfBody(body, headers, now, spend, onlyData)
  if (cloudEvents !== undefined) return cloudEvents
  const { type, charset } = contentTypeOf({ headers })
  if (lineTypes.has(type))
    return atLeastOne(eventsOfLines(textOfBody(body, 'The body', charset), now, spend))
  if (type === 'application/json') {
    const text = textOfBody(body, 'The body', charset)
    // The check returns true for an array.
    if (checkJsonText(text, 'The body')) return atLeastOne(eventsOfList(text, now, spend))
    if (!hasLabels) refuseEnvelope(text)
  }
  if (defaultTypes.has(type) && !hasLabels) refuseUndeclaredEvents(body)
  return isStoredAsUtf8(type) ? utf8OfBody(body, charset) : body
}

/**
 * Refuses a payload that looks like the description of an event, because its sender has probably forgotten the list.
 */
function refuseEnvelope(json: string): void {
  const problem = envelopeProblem(json)
  if (problem === undefined) return
  throw new GoetheError(
    'GOETHE_INVALID_ARGUMENT',
    `${problem}. Send a list, such as [{ "type": "Paid", "tags": [], "data": {} }]. ` +
      'If the whole body is your payload, add raw=true',
  )
}

function refuseUndeclaredEvents(body: Uint8Array): void {
  const problem = envelopeProblemOfBytes(body)
  if (problem === undefined) return
  throw new GoetheError(
    'GOETHE_INVALID_ARGUMENT',
    `${problem}. Send a list of events with the content type application/json. ` +
      'If the whole body is your payload, add raw=true',
  )
}

function eventsOfList(text: string, now: bigint, spend: Spend): (Uint8Array | NewEvent)[] {
  return elementsOfJson(text, () => spend(itemCosts.event)).map((event, index) =>
    eventOfJson(event, `The event [${index}]`, now, spend),
  )
}

function eventsOfLines(text: string, now: bigint, spend: Spend): (Uint8Array | NewEvent)[] {
  const found: (Uint8Array | NewEvent)[] = []
  for (let start = 0, end = 0, number = 1; start < text.length; start = end + 1, number++) {
    end = text.indexOf('\n', start)
    if (end === -1) end = text.length
    const line = text.slice(start, end)
    const isBlank = /^[ \t\r]*$/.test(line)
    spend(isBlank ? itemCosts.value : itemCosts.event)
    if (isBlank) continue
    const where = `Line ${number}`
    checkJsonText(line, where)
    found.push(eventOfJson(line, where, now, spend))
  }
  return found
}

function atLeastOne<Event>(found: Event[]): Event[] {
  if (found.length > 0) return found
  throw new GoetheError('GOETHE_INVALID_ARGUMENT', 'The body contains no event; send at least one')
}
