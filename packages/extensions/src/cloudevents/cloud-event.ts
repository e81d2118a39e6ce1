/**
 * A CloudEvent of version 1.0 (https://github.com/cloudevents/spec), apart from how HTTP and the log
 * write it.
 */
import { GoetheError } from '@goethe/core'
import { compactJson } from '@goethe/protocol/text'

export type AttributeValue = string | number | boolean

/** Attributes by name, with the extensions. */
export type Attributes = ReadonlyMap<string, AttributeValue>

/** The data of a CloudEvent, as bytes or as the JSON value that a CloudEvent in JSON has. */
export type Data = { readonly bytes: Uint8Array } | { readonly json: string }

export interface CloudEvent {
  readonly attributes: Attributes
  /** Undefined if the event has no data. */
  readonly data: Data | undefined
}

const required = ['id', 'source', 'type']

// CloudEvents allow no such character in a text: control characters, surrogates without their other
// half, and code points that Unicode never assigns.
const forbidden = /[\p{Cc}\p{Surrogate}\p{Noncharacter_Code_Point}]/gu

/**
 * Makes attributes of the members of a JSON object, which are JSON texts. Names lose the characters
 * that an attribute cannot have: `userId` becomes `userid`. Values that an attribute cannot have, such
 * as objects, become text.
 */
export function attributesOf(members: Iterable<readonly [string, string]>): Attributes {
  const attributes = new Map<string, AttributeValue>()
  for (const [member, json] of members) {
    const name = member.toLowerCase().replaceAll(/[^a-z0-9]/g, '')
    const value = attributeOf(json)
    // Some formats need the name `data` for the data itself.
    if (name === '' || name === 'data' || value === undefined || attributes.has(name)) continue
    attributes.set(name, value)
  }
  return attributes
}

/** Returns undefined for null, which means that an attribute is not set. */
export function attributeOf(json: string): AttributeValue | undefined {
  const value: unknown = JSON.parse(json)
  if (value === null) return undefined
  if (typeof value === 'boolean') return value
  if (typeof value === 'number' && value === Math.trunc(value) && value === (value | 0))
    return value
  if (typeof value === 'string' && value.search(forbidden) === -1) return value
  return compactJson(json).replaceAll(forbidden, escaped)
}

/** Writes characters as JSON may write them in a text. */
function escaped(characters: string): string {
  const units = Array.from({ length: characters.length }, (_, index) => {
    return characters.charCodeAt(index).toString(16).padStart(4, '0')
  })
  return units.map((unit) => `\\u${unit}`).join('')
}

/**
 * Throws GOETHE_INVALID_ARGUMENT unless these are the attributes of a CloudEvent of version 1.0. `place` says for the
 * error where they are in the request.
 */
export function checkAttributes(attributes: Attributes, place: string): void {
  const version = attributes.get('specversion')
  if (version !== '1.0') {
    throw notCloudEvent(
      place,
      version === undefined ? "it has no 'specversion'" : "its 'specversion' is not '1.0'",
    )
  }
  const missing = required.find((name) => {
    const value = attributes.get(name)
    return typeof value !== 'string' || value === ''
  })
  if (missing !== undefined)
    throw notCloudEvent(place, `its '${missing}' is missing, empty or not text`)
}

export function notCloudEvent(place: string, reason: string): GoetheError {
  return new GoetheError('GOETHE_INVALID_ARGUMENT', `${place} is not a CloudEvent: ${reason}`)
}
