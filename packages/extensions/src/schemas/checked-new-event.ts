import { ArgumentError, type NewEvent, type Payload, type TimeInput } from '@goethe/core'
import { checkKeptInJson, checkTime, describeValue } from '@goethe/core/internal'
import { plainEvent, withMetadata } from '../new-events.js'
import { dataOfJson, jsonOf } from './data-fields.js'
import type { EventSchema, TypeSchemas } from './event-schema.js'
import { markName } from './output-mark.js'
import { markedCopyOf, refuseSecondTransform, relayAdvice } from './relayed-event.js'
import { asRefusal, withAdvice } from './schema-error.js'
import type { FormOf, StoredForm } from './stored-form.js'
import { storedOutput } from './stored-output.js'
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
  const checked = checkedOwn(written, formOf, event as NewEvent, topic)
  // Readers get a prepared version, which the schema of the append has not checked. An upcast may need the topic,
  // which a caller that only asks for the tags leaves empty.
  if (read !== written && topic !== '')
    refuseUnreadable(read, checked, topic, time === undefined ? time : checkTime(time, undefined))
  return checked
}

function checkedOwn(schema: EventSchema, formOf: FormOf, event: NewEvent, topic: string): NewEvent {
  if (Object(event.metadata)[markName] === undefined) return checkedBy(schema, formOf, event)
  const copy = markedCopyOf(event, topic)
  if (copy === undefined) return checkedBy(schema, guarded(formOf), event)
  try {
    const output = schema.outputOfCopy(copy)
    return checkedBy(
      schema,
      (data) => storedOutput(data, true),
      event,
      () => output,
    )
  } catch (error) {
    throw withAdvice(asRefusal(error), relayAdvice)
  }
}

function guarded(formOf: FormOf): FormOf {
  return (data) => {
    const form = formOf(data)
    refuseSecondTransform(data)
    return form
  }
}

/** One such event would make each later fold or command on its topic throw. */
export function refuseUnreadable(
  read: EventSchema,
  event: NewEvent,
  topic: string,
  id: bigint | undefined,
): void {
  if (!read.hasReadSteps) return
  const subject = `In a trial read with the sequence 1, the data of an event '${event.type}'`
  try {
    // An upcast may copy the sequence into the data, so it must be one that a stored event can have.
    read.tryRead(unstoredEvent(event, topic, 1, id), subject)
  } catch (error) {
    throw asRefusal(error)
  }
}

export function unknownTypeError(
  schemas: ReadonlyMap<string, TypeSchemas>,
  type: unknown,
): ArgumentError {
  const known = [...schemas.keys()].join(', ')
  return new ArgumentError(
    `An event must have one of the types with a schema, ${known}; got ${describeValue(type)}`,
  )
}

/** Like `checkedNewEvent`, with the schema of one version. */
export function checkedBy(
  schema: EventSchema,
  formOf: FormOf,
  event: NewEvent,
  outputOf = (input: unknown, subject: string): unknown => schema.validate(input, subject),
): NewEvent {
  const { type } = event
  const subject = `The data of an event '${type}'`
  const given = plainEvent(event)
  // The log refuses it, and describes what the program passed.
  if (given === undefined) return event
  const [json, input] = storedData(given, subject)
  let data: unknown
  try {
    data = outputOf(input, subject)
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
    assertCheckable: (isOwnInput) => schema.assertCheckable(data, isOwnInput),
  })
  // The log checks `data`, but it gets only a payload if the schema changes something.
  if (form.json !== json) checkKeptInJson('data', given.data, type)
  const stored = form.json === json ? given : withJson(given, form.json)
  return withOwnFields(withTags(stored, schema.tagsOf(data)), form.metadata)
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
function withOwnFields(event: NewEvent, own: StoredForm['metadata']): NewEvent {
  // Release 0.14 would take a copied `schemafields` for a note on this event.
  const fields = { ...own, schemafields: undefined }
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
