/** Hand-written codec for the events of an append that have a type, tags or metadata. */
import type { EventAttributes } from '@goethe/core/internal'
import { ReadAttributes, attributesSize, writeAttributes } from '../fields/attribute-fields.js'
import type { MessageReader } from '../fields/message-reader.js'
import { type MessageWriter, bytesFieldSize } from '../fields/message-writer.js'

const fields = { payload: 0x0a, type: 0x12, tags: 0x1a, metadata: 0x22 } as const

/** Size in bytes of a NewEvent. */
export function newEventSize(payload: Uint8Array, attributes: EventAttributes | undefined): number {
  return (payload.length === 0 ? 0 : bytesFieldSize(payload.length)) + attributesSize(attributes)
}

export function writeNewEvent(
  writer: MessageWriter,
  payload: Uint8Array,
  attributes: EventAttributes | undefined,
): void {
  if (payload.length > 0) writer.bytesField(fields.payload, payload)
  writeAttributes(writer, fields, attributes)
}

/** The payload is a view of the message. */
export function readNewEvent(reader: MessageReader): {
  payload: Uint8Array
  attributes: EventAttributes | undefined
} {
  const outer = reader.enter()
  const described = new ReadAttributes(fields)
  let payload: Uint8Array | undefined
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.payload) payload = reader.view()
    else described.read(reader, tag)
  }
  reader.leave(outer)
  return { payload: payload ?? new Uint8Array(0), attributes: described.attributes }
}
