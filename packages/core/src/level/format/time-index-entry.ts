import { RecordReader, type RecordMemory, RecordWriter } from '../../contract/format/record.js'

/** The value of an `index` entry: the last event of a topic's interval. */
export interface TimeIndexEntry {
  lastId: bigint
  lastSequence: number
  /** Payload bytes of the topic from its very first event to this one. */
  bytes: number
}

const sharedWriter = new RecordWriter()

export function encodeTimeIndexEntry(entry: TimeIndexEntry, memory?: RecordMemory): Uint8Array {
  const { lastId, lastSequence, bytes } = entry
  return sharedWriter.clear().id(lastId).number(lastSequence).number(bytes).sealedCopy(memory)
}

/** Throws RecordError if the bytes are damaged. Ignores the hint that release 0.3 writes behind these fields. */
export function decodeTimeIndexEntry(bytes: Uint8Array): TimeIndexEntry {
  const reader = new RecordReader(bytes)
  return { lastId: reader.id(), lastSequence: reader.number(), bytes: reader.number() }
}

/** The start of the interval that contains an id or a time. */
export function intervalStart(id: bigint, intervalNs: bigint): bigint {
  return id - (id % intervalNs)
}
