/**
 * A pack is a second copy of the blocks of consecutive commits. Small blocks of many topics lie all over the
 * store, and a reader of the whole log gets a thousand of them by one read of their pack.
 */
import { Block } from '../../contract/format/block.js'
import { RecordError, RecordReader, RecordWriter } from '../../contract/format/record.js'

/** The ids from the first to the last one, inclusive. */
export interface IdSpan {
  readonly firstId: bigint
  readonly lastId: bigint
}

/** No topic has it in its name. One long text is faster to decode than many short ones. */
const separator = ':'

/** About what the length of a block takes, and what the other fields of a pack take. */
const lengthBytes = 2
const otherBytes = 64

export function encodePack({ firstId, lastId }: IdSpan, blocks: readonly Block[]): Uint8Array {
  const topics = blocks.map(({ topic }) => topic).join(separator)
  const blockBytes = blocks.reduce((sum, { bytes }) => sum + bytes.length + lengthBytes, 0)
  const writer = new RecordWriter(blockBytes + topics.length + otherBytes)
  writer.id(firstId).id(lastId).text(topics)
  for (const { bytes } of blocks) writer.bytes(bytes)
  return writer.seal()
}

/** Throws RecordError if the bytes are damaged. The checksum of the pack stands for those of its blocks. */
export function decodePack({ firstId, lastId }: IdSpan, bytes: Uint8Array): Block[] {
  const reader = new RecordReader(bytes)
  if (reader.id() !== firstId || reader.id() !== lastId)
    throw new RecordError('this is not its key')
  const { buffer, byteOffset } = bytes
  const topics = reader.text().split(separator)
  return topics.map((topic) => {
    const length = reader.number()
    reader.skip(length)
    return new Block(topic, new Uint8Array(buffer, byteOffset + reader.position - length, length))
  })
}
