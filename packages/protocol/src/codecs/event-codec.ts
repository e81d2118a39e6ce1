/** Hand-written encoder for the messages of ReadEvents. */
import type { Event } from '../gen/goethe/v1/read_pb.js'
import {
  MessageWriter,
  bytesFieldSize,
  textFieldSize,
  varintFieldSize,
} from '../fields/message-writer.js'

const fields = {
  topic: 0x0a,
  id: 0x11,
  sequence: 0x18,
  payload: 0x22,
  type: 0x2a,
  tags: 0x32,
  metadata: 0x3a,
  time: 0x41,
} as const

const idFieldBytes = 9

export function encodeEvent(event: Event): Uint8Array {
  const { topic, id, payload, type, tags, metadata, time } = event
  const sequence = Number(event.sequence)
  let size = textFieldSize(topic) + idFieldBytes + varintFieldSize(sequence)
  if (payload.length > 0) size += bytesFieldSize(payload.length)
  for (const tag of tags) size += textFieldSize(tag)
  for (const text of [type, metadata]) if (text !== '') size += textFieldSize(text)
  if (time !== undefined) size += idFieldBytes
  const writer = new MessageWriter(size).textField(fields.topic, topic).fixed64Field(fields.id, id)
  writer.varintField(fields.sequence, sequence)
  if (payload.length > 0) writer.bytesField(fields.payload, payload)
  if (type !== '') writer.textField(fields.type, type)
  for (const tag of tags) writer.textField(fields.tags, tag)
  if (metadata !== '') writer.textField(fields.metadata, metadata)
  if (time !== undefined) writer.fixed64Field(fields.time, time)
  return writer.bytes
}
