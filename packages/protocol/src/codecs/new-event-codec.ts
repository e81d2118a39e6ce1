/** Hand-written codec for the events of an append that have more than a payload. */
import type { EventAttributes } from '@goethe/core/internal/api'
import type { GivenKey } from '@goethe/core/internal/append'
import { msOfTime } from '@goethe/core/internal/basics'
import { ReadAttributes, attributesSize, writeAttributes } from '../fields/attribute-fields.js'
import type { MessageReader } from '../fields/message-reader.js'
import { type MessageWriter, bytesFieldSize, textFieldSize } from '../fields/message-writer.js'
import { readSigned, signedFieldSize, timeOfFields, writeSigned } from '../fields/time-fields.js'

const fields = {
  payload: 0x0a,
  type: 0x12,
  tags: 0x1a,
  metadata: 0x22,
  timeMs: 0x28,
  key: 0x32,
  fingerprint: 0x3a,
} as const

/** Size in bytes of a NewEvent. Its `time` is in UNIX nanoseconds. */
export function newEventSize(
  payload: Uint8Array,
  attributes: EventAttributes | undefined,
  time?: bigint,
  key?: GivenKey,
): number {
  let size =
    (payload.length === 0 ? 0 : bytesFieldSize(payload.length)) + attributesSize(attributes)
  if (time !== undefined) size += signedFieldSize(msOfTime(time))
  if (key !== undefined) size += textFieldSize(key.key)
  return key?.fingerprint === undefined ? size : size + textFieldSize(key.fingerprint)
}

export function writeNewEvent(
  writer: MessageWriter,
  payload: Uint8Array,
  attributes: EventAttributes | undefined,
  time?: bigint,
  key?: GivenKey,
): void {
  if (payload.length > 0) writer.bytesField(fields.payload, payload)
  writeAttributes(writer, fields, attributes)
  if (time !== undefined) writeSigned(writer, fields.timeMs, msOfTime(time))
  if (key !== undefined) writer.textField(fields.key, key.key)
  if (key?.fingerprint !== undefined) writer.textField(fields.fingerprint, key.fingerprint)
}

export interface ReadEvent {
  payload: Uint8Array
  attributes: EventAttributes | undefined
  time: bigint | undefined
  key: GivenKey | undefined
}

/** The payload is a view of the message. A fingerprint alone gets an empty key, which the log refuses. */
export function readNewEvent(reader: MessageReader): ReadEvent {
  const outer = reader.enter()
  const attributeFields = new ReadAttributes(fields)
  let payload: Uint8Array | undefined
  let time: bigint | undefined
  let key: string | undefined
  let fingerprint: string | undefined
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.payload) payload = reader.view()
    else if (tag === fields.timeMs) time = timeOfFields(undefined, readSigned(reader))
    else if (tag === fields.key) key = reader.string()
    else if (tag === fields.fingerprint) fingerprint = reader.string()
    else attributeFields.read(reader, tag)
  }
  reader.leave(outer)
  return {
    payload: payload ?? new Uint8Array(0),
    attributes: attributeFields.attributes,
    time,
    key: (key ?? fingerprint) === undefined ? undefined : { key: key ?? '', fingerprint },
  }
}
