/** Hand-written codec for the message Idempotency. It carries the topic, so a server cannot skip the key and still append. */
import type { AppendPart } from '@goethe/core/internal/append'
import type { MessageReader } from '../fields/message-reader.js'
import { type MessageWriter, textFieldSize } from '../fields/message-writer.js'

type Keyed = Pick<AppendPart, 'topic' | 'idempotency'>

const fields = { topic: 0x0a, key: 0x12, fingerprint: 0x1a } as const

export function idempotencySize(topic: string, { idempotency }: Keyed): number {
  const { idempotencyKey, fingerprint = '' } = idempotency!
  return textFieldSize(topic) + textFieldSize(idempotencyKey) + textFieldSize(fingerprint)
}

export function writeIdempotency(
  writer: MessageWriter,
  topic: string,
  { idempotency }: Keyed,
): void {
  writer.textField(fields.topic, topic)
  writer.textField(fields.key, idempotency!.idempotencyKey)
  writer.textField(fields.fingerprint, idempotency!.fingerprint ?? '')
}

export function readIdempotency(reader: MessageReader, into: Keyed): void {
  const outer = reader.enter()
  const own = (into.idempotency ??= { idempotencyKey: '', fingerprint: undefined })
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.topic) into.topic = reader.string() || into.topic
    else if (tag === fields.key) own.idempotencyKey = reader.string()
    else if (tag === fields.fingerprint) own.fingerprint = reader.string() || undefined
    else reader.skip(tag)
  }
  reader.leave(outer)
}
