import { type BlockIds, readBlockIds, writeBlockIds } from './block-ids.js'
import { RecordReader, type RecordMemory, RecordWriter } from './record.js'

/** The value of an `index` entry: the last event of a topic's interval. */
export interface IndexEntry {
  lastId: bigint
  lastSequence: number
  /** Payload bytes of the topic from its very first event to this one. */
  bytes: number
  /**
   * The last ids of the blocks before the last one. Only young topics have this hint. It may lack
   * blocks, and name some that are gone.
   */
  earlierBlocks?: BlockIds | undefined
}

const sharedWriter = new RecordWriter()

export function encodeIndexEntry(entry: IndexEntry, memory?: RecordMemory): Uint8Array {
  const writer = sharedWriter
    .clear()
    .id(entry.lastId)
    .number(entry.lastSequence)
    .number(entry.bytes)
  if (entry.earlierBlocks !== undefined) writeBlockIds(writer, entry.earlierBlocks)
  return writer.sealedCopy(memory)
}

/** Throws RecordError if the bytes are damaged. */
export function decodeIndexEntry(bytes: Uint8Array): IndexEntry {
  const reader = new RecordReader(bytes)
  const entry: IndexEntry = {
    lastId: reader.id(),
    lastSequence: reader.number(),
    bytes: reader.number(),
  }
  if (!reader.ended) entry.earlierBlocks = readBlockIds(reader)
  return entry
}

/** The start of the interval that contains an id or a time. */
export function intervalStart(id: bigint, intervalNs: bigint): bigint {
  return id - (id % intervalNs)
}
