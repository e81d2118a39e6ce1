/**
 * CloudEvents as events of the log, and back. Both have a type. The subject is a tag, and the metadata
 * has all other attributes.
 */
import { ArgumentError, type LogEvent, type NewEvent, isGoetheError } from '@goethe/core'
import { checkAppend } from '@goethe/core/internal/append'
import { isJson, membersOfJson, textOf } from '@goethe/protocol/text'
import {
  type AttributeValue,
  type Attributes,
  type CloudEvent,
  type Data,
  attributeOf,
  attributesOf,
} from './cloud-event.js'
import { cloudEventOfJson } from './json-format.js'
import { cloudEventType, isMediaType } from './media-type.js'
import { uriOf, uriReferenceOf } from './uri.js'

/** The type of a CloudEvent that is made of an event without a type. */
const typeDefault = 'goethe.event'

const subjectTag = 'subject:'

/** Attributes that tell where an event is in the log. Another log would give it another position. */
const positionAttributes = ['goetheid', 'goethetopic']

/** Carries `schemaVersion`, without which readers would upcast the event again. Others may use `schemaversion`. */
const versionAttribute = 'goetheversion'

/** Attributes that `cloudEventOf` sets by rules of their own. */
const specialAttributes = new Set([
  ...['specversion', 'id', 'source', 'type', 'subject', 'time', 'datacontenttype', 'dataschema'],
  ...[...positionAttributes, 'goethetags'],
])

/** Returns the event to append for a CloudEvent whose data, or which itself, is the payload. */
export function newEventOf(attributes: Attributes, payload: Uint8Array): NewEvent {
  const rest = new Map(attributes)
  for (const name of ['specversion', ...positionAttributes]) rest.delete(name)
  // What the log does not accept as a type or tag stays in the metadata.
  const type = take(rest, 'type', (text) => accepted({ type: text })?.type)
  const subject = take(rest, 'subject', (text) => accepted({ tags: [subjectTag + text] })?.tags)
  const tags = take(rest, 'goethetags', (text) => {
    return isJson(text) ? accepted({ tags: JSON.parse(text) as string[] })?.tags : undefined
  })
  const version = take(rest, versionAttribute, (text) => (/^\d+$/.test(text) ? Number(text) : text))
  // The version belongs to the data. A payload that is the whole CloudEvent has the attribute itself.
  if (version !== undefined && rest.get('datacontenttype') !== cloudEventType)
    rest.set('schemaVersion', version)
  return {
    ...(type !== undefined && { type }),
    tags: [...(subject ?? []), ...(tags ?? [])],
    metadata: Object.fromEntries(rest),
    payload,
  }
}

/** Removes an attribute if `convert` returns something for its text. */
function take<Value>(
  attributes: Map<string, AttributeValue>,
  name: string,
  convert: (text: string) => Value | undefined,
): Value | undefined {
  const value = attributes.get(name)
  const converted = value === undefined ? undefined : convert(String(value))
  if (converted !== undefined) attributes.delete(name)
  return converted
}

function accepted(event: NewEvent): NewEvent | undefined {
  try {
    checkAppend('', event, undefined)
    return event
  } catch (error) {
    if (error instanceof ArgumentError) return undefined
    throw error
  }
}

/** Returns a valid CloudEvent for any event. */
export function cloudEventOf(event: LogEvent): CloudEvent {
  const metadata = attributesOf(membersOfJson(event.attributes?.metadataJson ?? '{}'))
  const whole = wholeCloudEvent(event, metadata)
  const given = whole?.attributes ?? metadata
  const data = whole === undefined ? dataOf(event.payload) : whole.data
  const attributes = new Map<string, AttributeValue>([['specversion', '1.0']])
  const set = (name: string, value: AttributeValue | undefined): void => {
    if (value !== undefined) attributes.set(name, value)
  }
  const text = (name: string): string | undefined => {
    const value = given.get(name)
    return value === undefined || value === '' ? undefined : String(value)
  }
  set('id', text('id') ?? String(event.id))
  set('source', uriReferenceOf(text('source') ?? `/v1/topics/${encodeURIComponent(event.topic)}`))
  set('type', event.type ?? text('type') ?? typeDefault)
  const subject = event.tags.find((tag) => tag.startsWith(subjectTag) && tag !== subjectTag)
  set('subject', subject?.slice(subjectTag.length) ?? text('subject'))
  // Only the source of a CloudEvent can say when it happened, and what its data is.
  const isCloudEvent = given.has('id') && given.has('source')
  set('time', validTime(text('time')) ?? (isCloudEvent ? undefined : event.time.toISOString()))
  const mediaType = validMediaType(text('datacontenttype'))
  set('datacontenttype', mediaType ?? (isCloudEvent ? undefined : typeOfPayload(event.payload)))
  set('dataschema', uriOf(text('dataschema') ?? ''))
  for (const [name, value] of given) if (!specialAttributes.has(name)) set(name, value)
  const tags = event.tags.filter((tag) => tag !== subject)
  set('goethetags', tags.length > 0 ? JSON.stringify(tags) : undefined)
  const version = JSON.stringify(event.metadata?.['schemaVersion'] ?? null)
  set(versionAttribute, attributeOf(version))
  set('goetheid', String(event.id))
  set('goethetopic', event.topic)
  return { attributes, data }
}

/**
 * Returns the CloudEvent that is the payload, if it is one. Events without type, tags and metadata may be such
 * payloads, too.
 */
function wholeCloudEvent(
  { type, tags, attributes, payload }: LogEvent,
  metadata: Attributes,
): CloudEvent | undefined {
  const isMarked = metadata.get('datacontenttype') === cloudEventType
  if ((type ?? tags[0] ?? attributes?.metadataJson) !== undefined && !isMarked) return undefined
  const text = textOf(payload)
  if (text === undefined || !text.includes('"specversion"') || !isJson(text)) return undefined
  try {
    return cloudEventOfJson(text, 'The payload')
  } catch (error) {
    if (isGoetheError(error, 'GOETHE_INVALID_ARGUMENT')) return undefined
    throw error
  }
}

function dataOf(payload: Uint8Array): Data | undefined {
  return payload.length === 0 ? undefined : { bytes: payload }
}

function typeOfPayload(payload: Uint8Array): string | undefined {
  if (payload.length === 0) return undefined
  const text = textOf(payload)
  if (text === undefined) return 'application/octet-stream'
  return isJson(text) ? 'application/json' : 'text/plain; charset=utf-8'
}

function validTime(text = ''): string | undefined {
  const isTime = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$/i.test(text)
  return isTime && !Number.isNaN(Date.parse(text)) ? text : undefined
}

function validMediaType(text = ''): string | undefined {
  return isMediaType(text) ? text : undefined
}
