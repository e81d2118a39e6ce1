/**
 * Hand-written codec for the responses of Read. They carry blocks unchanged, which are the stored groups of consecutive
 * events of one topic, each with the range of its events that belongs to the read.
 */
import { Block, BlockError, BlockRange } from '@goethe/core/internal/format'
import { MessageReader } from '../fields/message-reader.js'
import {
  MessageWriter,
  NameCache,
  bytesFieldSize,
  varintFieldSize,
  varintSize,
} from '../fields/message-writer.js'

/** Protobuf tags: the field's number times 8, plus its wire type. Each takes one byte, so a fixed64 field takes 9. */
const fields = {
  blocks: 0x0a,
  beganAfter: 0x11,
  point: 0x1a,
  nextBytes: 0x20,
  byTime: 0x28,
  range: { topic: 0x0a, block: 0x12, from: 0x18, to: 0x20 },
} as const

/** A ReadResponse. */
export interface ReadMessage {
  ranges: BlockRange[]
  /** The id of the event after which a read with `follow` began. */
  beganAfter: bigint | undefined
  /** The last event's point in the log's history. */
  point?: string | undefined
  /** In a heartbeat: the approximate size of the next message, if that is large. */
  nextBytes?: number | undefined
  /** In the first message of a read with `since` or `until`: true if the server has applied them. */
  byTime?: boolean | undefined
}

const names = new NameCache()
const encoder = new TextEncoder()

export function encodeRead(message: ReadMessage): Uint8Array {
  const { ranges, beganAfter, point, nextBytes = 0 } = message
  const byTime = message.byTime === true ? 1 : 0
  const sizes = ranges.map(rangeSize)
  const blocks = sizes.reduce((sum, size) => sum + bytesFieldSize(size), 0)
  const pointBytes = point === undefined ? undefined : encoder.encode(point)
  const pointSize = pointBytes === undefined ? 0 : bytesFieldSize(pointBytes.length)
  const writer = new MessageWriter(
    blocks +
      (beganAfter === undefined ? 0 : 9) +
      pointSize +
      varintFieldSize(nextBytes) +
      varintFieldSize(byTime),
  )
  for (const [index, { block, from, to }] of ranges.entries()) {
    writer
      .varint(fields.blocks)
      .varint(sizes[index]!)
      .bytesField(fields.range.topic, names.bytes(block.topic))
      .bytesField(fields.range.block, block.bytes)
      .varintField(fields.range.from, from)
    if (to < block.count) writer.varint(fields.range.to).varint(to)
  }
  if (beganAfter !== undefined) writer.fixed64Field(fields.beganAfter, beganAfter)
  if (pointBytes !== undefined) writer.bytesField(fields.point, pointBytes)
  return writer.varintField(fields.nextBytes, nextBytes).varintField(fields.byTime, byTime).bytes
}

function rangeSize({ block, from, to }: BlockRange): number {
  return (
    bytesFieldSize(names.bytes(block.topic).length) +
    bytesFieldSize(block.bytes.length) +
    varintFieldSize(from) +
    (to < block.count ? 1 + varintSize(to) : 0)
  )
}

/** Blocks are views of the message. Throws MessageError or BlockError. */
export function decodeRead(bytes: Uint8Array): ReadMessage {
  const reader = new MessageReader(bytes)
  const ranges: BlockRange[] = []
  const message: ReadMessage = { ranges, beganAfter: undefined }
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.blocks) {
      const outer = reader.enter()
      ranges.push(readRange(reader))
      reader.leave(outer)
    } else if (tag === fields.beganAfter) message.beganAfter = reader.fixed64()
    else if (tag === fields.point) message.point = reader.string()
    else if (tag === fields.nextBytes) message.nextBytes = reader.varint()
    else if (tag === fields.byTime) message.byTime = reader.bool()
    else reader.skip(tag)
  }
  return message
}

function readRange(reader: MessageReader): BlockRange {
  let topic = ''
  let bytes: Uint8Array | undefined
  let from = 0
  let to: number | undefined
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.range.topic) topic = reader.string()
    else if (tag === fields.range.block) bytes = reader.view()
    else if (tag === fields.range.from) from = reader.varint()
    else if (tag === fields.range.to) to = reader.varint()
    else reader.skip(tag)
  }
  if (bytes === undefined) throw new BlockError('it is missing')
  const block = Block.decode(topic, bytes)
  const end = to ?? block.count
  if (from > end || end > block.count) throw new BlockError('the range lies outside of it')
  return new BlockRange(block, from, end)
}
