/** A server and its callers are updated at different times, so a caller may send any declared version. */
import { ArgumentError, LogEvent, type NewEvent } from '@goethe/core'
import { EventAttributes, describeValue } from '@goethe/core/contract'
import { checkedBy, jsonOf, storedData } from './checked-new-event.js'
import { dataOfJson, fieldsBeyond } from './data-fields.js'
import type { EventSchema, TypeSchemas } from './event-schema.js'
import { markName } from './output-mark.js'
import { withAdvice } from './schema-error.js'
import type { CheckedData, FormOf } from './stored-form.js'

declare class TextEncoder {
  encode(text: string): Uint8Array
}

/** As in the log, an event without a version has version 1. */
export function checkedInItsVersion(
  { written, read }: TypeSchemas,
  formOf: FormOf,
  event: NewEvent,
  topic: string,
): NewEvent {
  const metadata: Record<string, unknown> = { ...event.metadata }
  const version = declaredVersion(event.type!, metadata['schemaVersion'] ?? 1, read.version)
  if (version === written.version) return checkedBy(written, formOf, event)
  if (version > written.version) {
    if (read.hasTags || !written.hasTags) return checkedBy(read, formOf, event)
    throw new ArgumentError(
      `The server cannot tag version ${version} of '${event.type}', because its 'tags' takes version ${written.version}. ` +
        "Declare prepare(schema, upcast, { tags }) there, or deploy 'next' on the server first",
    )
  }
  const isStated = (metadata['schemaVersion'] ?? metadata[markName]) !== undefined
  if (isStated) return checkedEarlier(written, version, formOf, event, topic)
  try {
    const guarded: FormOf = (data) => {
      refuseNewerFields(written, data)
      return formOf(data)
    }
    return checkedEarlier(written, version, guarded, event, topic)
  } catch (error) {
    throw withAdvice(
      error,
      `An event without a version has version 1. For the present one, put schemaVersion: ${written.version} into its metadata`,
    )
  }
}

function declaredVersion(type: string, version: unknown, last: number): number {
  if (Number.isInteger(version) && Number(version) >= 1 && Number(version) <= last)
    return Number(version)
  throw new ArgumentError(
    typeof version === 'string' && version.endsWith(' (output)')
      ? `An event '${type}' has the output of its schema, which the server would transform again. Send the input: ` +
          "append without 'exact', and copy no 'schemaVersion' into the metadata"
      : `An event '${type}' must have version 1${last > 1 ? ` to ${last}` : ''} of its schema, which the server checks; ` +
          `its metadata names version ${describeValue(version)}`,
  )
}

function checkedEarlier(
  present: EventSchema,
  version: number,
  formOf: FormOf,
  event: NewEvent,
  topic: string,
): NewEvent {
  const upcast = (data: unknown): unknown => present.upcast(data, version, unstored(event, topic))
  const own = present.earlierVersion(version, upcast)
  if (own !== undefined) return checkedBy(own, formOf, event)
  // Without `versions`, only the present version has a schema.
  const [, input] = storedData(event, `The data of an event '${event.type}'`)
  const { payload: _, ...rest } = event
  return checkedBy(present, formOf, { ...rest, data: upcast(input) })
}

/** The second argument of an upcast. It has no mark, because a caller's data counts as an input. */
function unstored(event: NewEvent, topic: string): LogEvent {
  const metadata = JSON.stringify({ ...event.metadata, [markName]: undefined })
  const attributes = new EventAttributes(event.type, event.tags ?? [], metadata)
  const payload = new TextEncoder().encode(jsonOf(event))
  return new LogEvent(BigInt(Date.now()) * 1_000_000n, 0, topic, payload, attributes)
}

/** If a caller has forgotten the version, the schema of version 1 would drop the new fields in silence. */
function refuseNewerFields(present: EventSchema, { type, json, output }: CheckedData): void {
  const droppedFrom = (result: unknown): string[] =>
    fieldsBeyond(dataOfJson(json), result).map(({ name }) => name)
  let lost = droppedFrom(output)
  if (lost.length === 0) return
  try {
    const unknown = new Set(droppedFrom(present.validate(dataOfJson(json), 'The data')))
    lost = lost.filter((name) => !unknown.has(name))
  } catch {
    // The data does not have the present version.
    return
  }
  if (lost.length > 0) throw new ArgumentError(`Version 1 of '${type}' would drop ${lost[0]}`)
}
