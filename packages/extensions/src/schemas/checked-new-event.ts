/**
 * Checks an event that the program appends, and returns it as the log must store it.
 *
 * A stored event has a "mark" in its metadata if its payload is the output of its schema. The mark's checksum ties it
 * to that payload. So a new event with a valid mark is a copy of a stored one, and its transforms must not run again.
 * `written` is the schema for appends, and `read` that for readers, which is one version later after `prepare`.
 */
import {
  ArgumentError,
  type LogEvent,
  type NewEvent,
  type Payload,
  type TimeInput,
} from '@goethe/core'
import { checkKeptInJson, checkTime } from '@goethe/core/internal/append'
import { describeValue } from '@goethe/core/internal/arguments'
import { plainEvent, withMetadata } from '../new-events.js'
import { dataOfJson, jsonOf } from './data-fields.js'
import type { EventSchema, TypeSchemas } from './event-schema.js'
import { markName, markOf, outputVersion } from './output-mark.js'
import {
  isChanged,
  markedCopyOf,
  relayAdvice,
  wasTransformed,
  withoutSecondTransform,
} from './relayed-event.js'
import { asRefusal, withAdvice } from './schema-error.js'
import { type FormOf, type StoredForm, versionField } from './stored-form.js'
import { unstoredEvent } from './unstored-event.js'

/**
 * Returns an event to append in the form that `formOf` chooses, with its declared tags. Throws
 * ArgumentError if its type has no schema, or its data does not match.
 */
export function checkedNewEvent(
  schemas: ReadonlyMap<string, TypeSchemas>,
  formOf: FormOf,
  event: Payload | NewEvent,
  topic: string,
  time?: TimeInput,
): Payload | NewEvent {
  const { type } = (event ?? {}) as NewEvent
  const ofType = schemas.get(type ?? '')
  if (ofType === undefined) throw unknownTypeError(schemas, type)
  const { written, read } = ofType
  const given = event as NewEvent
  const hasMark = Object(given.metadata)[markName] !== undefined
  if (!hasMark && read === written) return checkedBy(written, formOf, given)
  const id = time === undefined ? undefined : checkTime(time, undefined)
  const copy = hasMark ? markedCopyOf(given, topic, id) : undefined
  if (copy !== undefined) return checkedCopy(ofType, given, copy)
  const guarded = hasMark ? withoutSecondTransform(formOf, relayAdvice) : formOf
  let output: unknown
  const checked = checkedBy(written, (data) => ((output = data.output), guarded(data)), given)
  // Readers get a prepared version, which the schema of the append has not checked. An upcast may need the topic,
  // which a caller that only asks for the tags leaves empty.
  if (read === written || topic === '') return checked
  const data = refuseUnreadable(read, checked, topic, id)
  if (hasMark && isChanged(output, data)) {
    throw new ArgumentError(
      `Readers of '${type}' get the prepared version, so its upcast may convert this data a second time. ${relayAdvice}`,
    )
  }
  return checked
}

/** An event with a valid mark keeps its payload and its version. */
function checkedCopy({ written, read }: TypeSchemas, event: NewEvent, copy: LogEvent): NewEvent {
  const { version } = markOf(copy)!
  const tagging = version > written.version ? read : written
  try {
    // An upcast may need the topic, as above.
    if (copy.topic !== '') {
      read.tryRead(copy, `The copy of an event '${event.type}'`)
      read.assertCopyable(copy)
    }
    if (written.hasTags && !tagging.hasTags) {
      throw new ArgumentError(
        `A copy in version ${version} of '${event.type}' needs tags. Declare prepare(schema, upcast, { tags })`,
      )
    }
    const schemaVersion = wasTransformed(copy) ? outputVersion(version) : versionField(version)
    const tagged = withTags(plainEvent(event) ?? event, tagging.tagsOfCopy(copy))
    return withSchemaMetadata(tagged, { schemaVersion })
  } catch (error) {
    throw withAdvice(asRefusal(error), relayAdvice)
  }
}

/**
 * Throws ArgumentError if readers could not read the event, because one such event would make each later fold or
 * command on its topic throw. Returns the data if it has tried a read.
 */
export function refuseUnreadable(
  read: EventSchema,
  event: NewEvent,
  topic: string,
  id: bigint | undefined,
): unknown {
  if (!read.hasReadSteps) return undefined
  const subject = `In a trial read with the sequence 1, the data of an event '${event.type}'`
  try {
    // An upcast may copy the sequence into the data, so it must be one that a stored event can have.
    return read.tryRead(unstoredEvent(event, topic, 1, id), subject)
  } catch (error) {
    throw asRefusal(error)
  }
}

export function unknownTypeError(
  schemas: ReadonlyMap<string, TypeSchemas>,
  type: unknown,
): ArgumentError {
  const declaredTypes = [...schemas.keys()].join(', ')
  return new ArgumentError(
    `An event must have one of the types with a schema, ${declaredTypes}; got ${describeValue(type)}`,
  )
}

/** Like `checkedNewEvent`, with the schema of one version. */
export function checkedBy(schema: EventSchema, formOf: FormOf, event: NewEvent): NewEvent {
  const { type } = event
  const subject = `The data of an event '${type}'`
  const given = plainEvent(event)
  // The log refuses it, and describes what the program passed.
  if (given === undefined) return event
  const [json, input] = storedData(given, subject)
  let data: unknown
  try {
    data = schema.validate(input, subject)
  } catch (error) {
    throw asRefusal(error)
  }
  const form = formOf({
    type: type!,
    version: schema.version,
    json,
    given: given.data,
    output: data,
    run: schema.run,
    assertCheckable: (isOwnInput) => schema.assertCheckable(data, json, isOwnInput),
  })
  // The log checks `data`, but it gets only a payload if the schema changes something.
  if (form.json !== json) checkKeptInJson('data', given.data, type)
  const stored = form.json === json ? given : withJson(given, form.json)
  return withSchemaMetadata(withTags(stored, schema.tagsOf(data)), form.metadata)
}

function withJson(event: NewEvent, json: string): NewEvent {
  const { data, payload, ...rest } = event
  // The log refuses an event with both `data` and `payload`.
  return data !== undefined && payload !== undefined ? event : { payload: json, ...rest }
}

function withTags(event: NewEvent, declared: readonly string[]): NewEvent {
  const { tags = [] } = event
  // The log refuses wrong tags, and describes what the program passed.
  if (declared.length === 0 || !Array.isArray(tags)) return event
  return { ...event, tags: [...new Set([...declared, ...(tags as string[])])] }
}

/** The version and the mark are those of this append, also if the program copied the metadata of another event. */
function withSchemaMetadata(event: NewEvent, fields: StoredForm['metadata']): NewEvent {
  const metadata = storedMetadata(event)
  const changes = Object.entries(fields).some(([name, value]) => {
    return value !== undefined || Object.hasOwn(metadata ?? {}, name)
  })
  return changes ? (withMetadata({ ...event, metadata }, fields) as NewEvent) : event
}

/** The result of `toJSON` may have that method again, which must not run on the fields that are added. */
function storedMetadata({ metadata }: NewEvent): NewEvent['metadata'] {
  if (typeof (metadata as { toJSON?: unknown } | null)?.toJSON !== 'function') return metadata
  try {
    return JSON.parse(JSON.stringify(metadata)) as NewEvent['metadata']
  } catch {
    // The log refuses it, and describes what the program passed.
    return metadata
  }
}

/** Returns the JSON, and the data as the schema gets it from there, where a Date, for example, is text. */
export function storedData(event: NewEvent, subject: string): [json: string, data: unknown] {
  try {
    const json = jsonOf(event)
    return [json, dataOfJson(json)]
  } catch (cause) {
    throw new ArgumentError(`${subject} is not JSON: ${(cause as Error).message}`, { cause })
  }
}
