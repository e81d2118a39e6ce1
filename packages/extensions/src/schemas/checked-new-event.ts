import { ArgumentError, type NewEvent, type Payload } from '@goethe/core'
import { describeValue } from '@goethe/core/contract'
import { withMetadata } from '../new-events.js'
import { dataOfJson } from './data-fields.js'
import type { EventSchema } from './event-schema.js'
import type { Exactness } from './exactness.js'
import { SchemaError } from './schema-error.js'

declare class TextDecoder {
  decode(bytes: Uint8Array): string
}

const decoder = new TextDecoder()

/**
 * Returns an event to append with its defaults, its declared tags and the version of its schema. Throws
 * ArgumentError if its type has no schema, or its data does not match.
 */
export function checkedNewEvent(
  schemas: ReadonlyMap<string, EventSchema>,
  exactness: Exactness,
  event: Payload | NewEvent,
): Payload | NewEvent {
  const { type } = (event ?? {}) as NewEvent
  const schema = schemas.get(type ?? '')
  if (schema === undefined) {
    const known = [...schemas.keys()].join(', ')
    throw new ArgumentError(
      `An event has one of the types with a schema, ${known}; got ${describeValue(type)}`,
    )
  }
  const subject = `The data of an event '${type}'`
  const given = event as NewEvent
  const [json, input] = storedData(given, subject)
  let data: unknown
  try {
    data = schema.validate(input, subject)
  } catch (error) {
    if (!(error instanceof SchemaError)) throw error
    throw new ArgumentError(error.message, { cause: error })
  }
  const stored = exactness.jsonToStore(type!, json, data, (other) =>
    schema.validate(other, subject),
  )
  const fixed = stored === json ? given : withJson(given, stored)
  return withVersion(withTags(fixed, schema.tagsOf(data)), schema.version)
}

function withJson(event: NewEvent, json: string): NewEvent {
  // The log refuses an event with both `data` and `payload`.
  return event.data === undefined
    ? { ...event, payload: json }
    : { ...event, data: dataOfJson(json) }
}

function withTags(event: NewEvent, declared: readonly string[]): NewEvent {
  const { tags = [] } = event
  // The log refuses wrong tags, and describes what the program passed.
  if (declared.length === 0 || !Array.isArray(tags)) return event
  return { ...event, tags: [...new Set([...declared, ...(tags as string[])])] }
}

/** The version is that of the schema, also if the program copied the metadata of another event. */
function withVersion(event: NewEvent, version: number): Payload | NewEvent {
  const given = event.metadata as { toJSON?: () => object } | null | undefined
  const metadata = typeof given?.toJSON === 'function' ? given.toJSON() : event.metadata
  if (version === 1 && !Object.hasOwn(metadata ?? {}, 'schemaVersion')) return event
  return withMetadata(
    { ...event, metadata },
    { schemaVersion: version === 1 ? undefined : version },
  )
}

/** Returns the JSON, and the data as readers get it from there, where a Date, for example, is text. */
function storedData(event: NewEvent, subject: string): [json: string, data: unknown] {
  try {
    const json = jsonOf(event)
    return [json, dataOfJson(json)]
  } catch (cause) {
    throw new ArgumentError(`${subject} is not JSON: ${(cause as Error).message}`, { cause })
  }
}

function jsonOf({ data, payload = '' }: NewEvent): string {
  if (data !== undefined) return JSON.stringify(data)
  return typeof payload === 'string' ? payload : decoder.decode(payload)
}
