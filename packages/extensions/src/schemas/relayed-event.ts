/**
 * A relay copies an event with its metadata. Its data is an output already, but perhaps that of another schema. So the
 * schema runs on it as on any input, unless that could transform a value a second time.
 */
import { ArgumentError, type NewEvent } from '@goethe/core'
import { dataOfJson } from './data-fields.js'
import type { EventSchema } from './event-schema.js'
import { hasJson, textOf } from './output-fit.js'
import { encodeOutput } from './output-json.js'
import { markName, markOf } from './output-mark.js'
import { isObject } from './same-output.js'
import type { CheckedData } from './stored-form.js'
import { unstoredEvent } from './unstored-event.js'

export const relayAdvice: string =
  'Its data and metadata are those of a stored event. To keep a copy as it is, append its payload and metadata to the ' +
  "log without schemas. To run the schema on its data, leave out 'schemaoutput' in the metadata"

/** After an upcast or a new default, the mark no longer fits `event.data`. So this has those objects, with their types. */
const readData = new WeakMap<object, string | undefined>()

export function noteReadData(type: string | undefined, data: unknown): void {
  if (isObject(data)) readData.set(data, type)
}

/** Returns the version of a copy's data, or 'read' for `data` of a checked event. Undefined for any other event. */
export function relayedVersion(event: NewEvent, topic: string): number | 'read' | undefined {
  if (Object(event.metadata)[markName] === undefined) return undefined
  if (isObject(event.data) && readData.get(event.data) === event.type) return 'read'
  try {
    return markOf(unstoredEvent(event, topic, 1))?.version
  } catch {
    // The data or the metadata is no JSON, which the usual checks report.
    return undefined
  }
}

/** An append stores the present version, so a copy of another one must have the same data in both. */
export function refuseOtherVersion(
  schema: EventSchema,
  event: NewEvent,
  topic: string,
  version: number,
): void {
  if (version === schema.version) return
  const copy = unstoredEvent(event, topic, 1)
  const subject = `The copy of an event '${event.type}'`
  if (version < schema.version && hasJson(schema.upcastOutput(copy, subject), copy.data)) return
  throw new ArgumentError(`${subject} has version ${version}, but appends have ${schema.version}`)
}

/** A change is safe if a second run changes nothing more, as with a stripped or masked field. */
export function refuseSecondTransform(schema: EventSchema, data: CheckedData): void {
  if (hasJson(data.output, dataOfJson(data.json))) return
  // A schema with an `output` may not even find its fields in the copy.
  if (!schema.hasOutput && isSettled(data)) return
  throw new ArgumentError(
    `The schema of '${data.type}' may transform the data of this event a second time`,
  )
}

function isSettled({ run, output }: CheckedData): boolean {
  try {
    const json = textOf(encodeOutput(output).json)
    const again = run(dataOfJson(json))
    return 'output' in again && hasJson(again.output, dataOfJson(json))
  } catch {
    // The output has no JSON.
    return false
  }
}
