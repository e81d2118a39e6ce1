/**
 * Hand-written codec for LoadedEvents, which carries the events that a query has found in one topic. Other reads send
 * blocks, the stored groups of consecutive events. But the events of one entity are far apart, and a block for each
 * would take longer than finding them. So they go into one new block, and their ids and sequences into lists.
 */
import { LogEvent } from '@goethe/core'
import { Block, BlockError, encodeEvents } from '@goethe/core/internal/format'
import { mapped } from '@goethe/core/internal/support'
import { MessageReader } from '../fields/message-reader.js'
import {
  type MessageWriter,
  bytesFieldSize,
  textFieldSize,
  varintSize,
} from '../fields/message-writer.js'

const fields = {
  topic: 0x0a,
  block: 0x12,
  ids: 0x1a,
  id: 0x19,
  sequences: 0x22,
  sequence: 0x20,
} as const

const idBytes = 8

/** Prepares the message for one or more events of a topic. */
export function loadedEventsOf(events: readonly LogEvent[]): {
  size: number
  write(writer: MessageWriter): void
} {
  const { topic } = events[0]!
  const block = encodeEvents(events, {})
  const idsSize = idBytes * events.length
  const sequencesSize = events.reduce((sum, { sequence }) => sum + varintSize(sequence), 0)
  return {
    size:
      textFieldSize(topic) +
      bytesFieldSize(block.length) +
      bytesFieldSize(idsSize) +
      bytesFieldSize(sequencesSize),
    write(writer) {
      writer.textField(fields.topic, topic).bytesField(fields.block, block)
      writer.varint(fields.ids).varint(idsSize)
      for (const { id } of events) writer.fixed64(id)
      writer.varint(fields.sequences).varint(sequencesSize)
      for (const { sequence } of events) writer.varint(sequence)
    },
  }
}

/** Payloads are views of the message. Throws MessageError or BlockError. */
export function decodeLoadedEvents(bytes: Uint8Array): LogEvent[] {
  const reader = new MessageReader(bytes)
  let topic = ''
  let block: Uint8Array | undefined
  const ids: bigint[] = []
  const sequences: number[] = []
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.topic) topic = reader.string()
    else if (tag === fields.block) block = reader.view()
    else if (tag === fields.id) ids.push(reader.fixed64())
    else if (tag === fields.ids) {
      for (let left = reader.varint(); left > 0; left -= idBytes) ids.push(reader.fixed64())
    } else if (tag === fields.sequences || tag === fields.sequence) reader.varints(tag, sequences)
    else reader.skip(tag)
  }
  if (block === undefined) throw new BlockError('it is missing')
  const events = Block.decode(topic, block).events()
  if (ids.length !== events.length || sequences.length !== events.length) {
    throw new BlockError('it does not have an id and a sequence for each event')
  }
  return mapped(
    events,
    ({ payload, attributes }, at) =>
      new LogEvent(ids[at]!, sequences[at]!, topic, payload, attributes),
  )
}
