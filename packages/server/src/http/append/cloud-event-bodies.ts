/**
 * CloudEvents to append: in the binary mode, in the structured mode, or a batch. Each gets the type,
 * tags, metadata, time and key that its attributes say.
 *
 * The payload is what has arrived: the data in the binary mode, and otherwise the whole CloudEvent. With
 * `onlyData`, the payload is always the data, and the server refuses anything else than CloudEvents.
 */
import type { IncomingHttpHeaders } from 'node:http'
import { GoetheError, type NewEvent, isGoetheError } from '@goethe/core'
import {
  attributesOfHeaders,
  cloudEventOfJson,
  cloudEventType,
  withBytes,
} from '@goethe/extensions/cloudevents'
import { itemCosts } from '@goethe/protocol'
import {
  checkJsonText,
  compactJson,
  elementsOfJson,
  textOfBody,
  utf8OfBody,
} from '@goethe/protocol/text'
import type { Spend } from '../bodies/body-cost.js'
import { contentTypeOf, isStoredAsUtf8 } from '../bodies/content-type.js'
import { eventOfCloudEvent } from './cloud-event-input.js'
import { checkedEvent } from './event-input.js'

const encoder = new TextEncoder()

const batchType = 'application/cloudevents-batch+json'

export function hasCloudEvents(headers: IncomingHttpHeaders, onlyData: boolean): boolean {
  const { type } = contentTypeOf({ headers })
  return type === batchType || type === cloudEventType || onlyData || 'ce-specversion' in headers
}

/** Returns undefined if the request has no CloudEvents. Throws GOETHE_INVALID_ARGUMENT. */
export function cloudEventsOfBody(
  body: Uint8Array,
  headers: IncomingHttpHeaders,
  now: bigint,
  spend: Spend,
  onlyData: boolean,
): NewEvent | NewEvent[] | undefined {
  if (!hasCloudEvents(headers, onlyData)) return undefined
  const { type, charset } = contentTypeOf({ headers })
  if (type === batchType) {
    return eventsOfBatch(textOfBody(body, 'The body', charset), now, spend, onlyData)
  }
  if (type === cloudEventType) {
    const json = utf8OfBody(body, charset)
    return withRemedy(() => eventOfJson(json, 'The body', now, onlyData))
  }
  const data = isStoredAsUtf8(type) ? utf8OfBody(body, charset) : body
  return withRemedy(() => {
    const attributes = attributesOfHeaders(headers, 'The request', onlyData)
    // The charset of a body that was converted to UTF-8 is no longer true.
    const given = data === body ? attributes : new Map(attributes).set('datacontenttype', type)
    return checkedEvent(eventOfCloudEvent(given, data, data, now), 'The request')
  })
}

function eventsOfBatch(text: string, now: bigint, spend: Spend, onlyData: boolean): NewEvent[] {
  if (!checkJsonText(text, 'The body')) {
    throw invalid('A batch of CloudEvents must be a JSON array')
  }
  return elementsOfJson(text, () => spend(itemCosts.described)).map((element, index) => {
    const where = `The event [${index}]`
    if (!element.startsWith('{')) {
      throw invalid(`${where} is not a CloudEvent, because it is not an object`)
    }
    const json = encoder.encode(compactJson(element))
    const event = withRemedy(() => eventOfJson(json, where, now, onlyData))
    const { tags = [], metadata = {} } = event
    spend(itemCosts.value * (tags.length + Object.keys(metadata).length))
    return event
  })
}

function eventOfJson(body: Uint8Array, where: string, now: bigint, onlyData: boolean): NewEvent {
  const text = textOfBody(body, where)
  checkJsonText(text, where)
  const event = cloudEventOfJson(text, where)
  const { attributes, bytes } = withBytes(event)
  if (onlyData) return checkedEvent(eventOfCloudEvent(attributes, bytes, bytes, now), where)
  const ofWhole = new Map(event.attributes).set('datacontenttype', cloudEventType)
  return checkedEvent(eventOfCloudEvent(ofWhole, body, bytes, now), where)
}

/** Adds a remedy to the error for an invalid CloudEvent. */
function withRemedy(read: () => NewEvent): NewEvent {
  try {
    return read()
  } catch (error) {
    if (!isGoetheError(error, 'GOETHE_INVALID_ARGUMENT')) throw error
    throw invalid(`${error.message}. To store the body as one plain payload, add raw=true`)
  }
}

function invalid(message: string): GoetheError {
  return new GoetheError('GOETHE_INVALID_ARGUMENT', message)
}
