/**
 * Checks an event that a caller sends to a server, by the schema of the version that the event names. A server and its
 * callers are updated at different times, so a caller may send any declared version.
 *
 * An event has a "mark" in its metadata if its payload is already the output of a schema. The mark names the version,
 * and is valid only if its checksum fits the payload. `written` is the schema of the server's appends, and `read` that
 * of its readers, which is one version later after `prepare`.
 */
import { ArgumentError, type LogEvent, type NewEvent } from '@goethe/core'
import { describeValue } from '@goethe/core/internal/arguments'
import { checkedBy, storedData } from './checked-new-event.js'
import type { EventSchema, TypeSchemas } from './event-schema.js'
import { refuseNewerFields, refuseReplacedFields } from './forgotten-version.js'
import { markName, markOf } from './output-mark.js'
import { markedCopyOf, withoutSecondTransform } from './relayed-event.js'
import { withAdvice } from './schema-error.js'
import type { FormOf } from './stored-form.js'
import { unstoredEvent } from './unstored-event.js'

const inputAdvice =
  "Send the input: pass { exact: false } to the client's withSchemas, and copy no metadata from a stored event. " +
  "To copy a stored event as it is, append it to the application's own log"

/** As in the log, a valid mark names the version, and an event without a version has version 1. */
export function checkedInItsVersion(
  { written, read }: TypeSchemas,
  ownFormOf: FormOf,
  event: NewEvent,
  topic: string,
  id: bigint | undefined,
): NewEvent {
  const metadata: Record<string, unknown> = { ...event.metadata }
  const copy = metadata[markName] === undefined ? undefined : markedCopyOf(event, topic)
  const named = declaredVersion(event.type!, metadata['schemaVersion'] ?? 1, read.version)
  const version = copy ? declaredVersion(event.type!, markOf(copy)!.version, read.version) : named
  // A caller can forge a mark, so the schema still runs.
  const formOf = copy ? withoutSecondTransform(ownFormOf, inputAdvice) : ownFormOf
  if (version > written.version) {
    if (read.hasTags || !written.hasTags) return checkedBy(read, formOf, event)
    throw new ArgumentError(
      `The server cannot tag version ${version} of '${event.type}', because its 'tags' takes version ${written.version}. ` +
        "Declare prepare(schema, upcast, { tags }) there, or deploy 'next' on the server first",
    )
  }
  const isStated = (metadata['schemaVersion'] ?? metadata[markName]) !== undefined
  const isAssumed = !isStated && read.version > 1
  const guarded: FormOf = (data) => {
    if (isAssumed)
      refuseNewerFields(read.laterSchemas, data, (old) =>
        read.upcast(old, 1, unstored(event, topic, id)),
      )
    return formOf(data)
  }
  const upcast = (data: unknown): unknown =>
    written.upcast(data, version, unstored(event, topic, id))
  try {
    const ofVersion =
      version === written.version ? written : written.earlierVersion(version, upcast)
    if (ofVersion !== undefined) return checkedBy(ofVersion, guarded, event)
    return checkedBy(written, formOf, upcastEvent(written, event, upcast, isAssumed))
  } catch (error) {
    if (!isAssumed) throw error
    const later = written.version > 1 ? written.version : read.version
    throw withAdvice(
      error,
      `An event without a version has version 1. For version ${later}, put schemaVersion: ${later} into its metadata`,
    )
  }
}

/** A client with `withSchemas` names version 1 only in the mark. A mark that was copied from another event names nothing. */
export function refuseUnnamedVersion(read: EventSchema, event: NewEvent, topic: string): void {
  if (read.version === 1) return
  const named: unknown = Reflect.get(event.metadata ?? {}, 'schemaVersion') ?? undefined
  if (named !== undefined || markedCopyOf(event, topic) !== undefined) return
  throw new ArgumentError(
    `An event '${event.type}' must name the version of its data, from 1 to ${read.version}, as 'schemaVersion' in its ` +
      "metadata. A CloudEvent names it as 'goetheversion'. A client with withSchemas and { exact: false } does not " +
      'name version 1. If its schema transforms the data, append through the plain client instead',
  )
}

function declaredVersion(type: string, version: unknown, last: number): number {
  if (Number.isInteger(version) && Number(version) >= 1 && Number(version) <= last)
    return Number(version)
  throw new ArgumentError(
    typeof version === 'string' && version.endsWith(' (output)')
      ? `An event '${type}' has the output of its schema, which the server would transform again. ${inputAdvice}`
      : `An event '${type}' must have version 1${last > 1 ? ` to ${last}` : ''} of its schema, which the server checks; ` +
          `its metadata names version ${describeValue(version)}`,
  )
}

/** Without `versions`, only the present version has a schema, so the server stores that one. */
function upcastEvent(
  present: EventSchema,
  event: NewEvent,
  upcast: (data: unknown) => unknown,
  isAssumed: boolean,
): NewEvent {
  const [, input] = storedData(event, `The data of an event '${event.type}'`)
  if (isAssumed) refuseReplacedFields(present, event.type!, JSON.stringify(input) ?? '', upcast)
  const { payload: _, ...rest } = event
  return { ...rest, data: upcast(input) }
}

/** The second argument of an upcast. It has no mark, because a caller's data counts as an input. */
function unstored(event: NewEvent, topic: string, id: bigint | undefined): LogEvent {
  const metadata = { ...event.metadata, [markName]: undefined }
  return unstoredEvent({ ...event, metadata }, topic, 0, id)
}
