/**
 * The damaged events for which an export has placeholders, or *marks*, and the damaged records that it leaves out. A
 * log that imports the export keeps the list.
 */
import type { RecordReader, RecordWriter } from './record.js'

export interface MarkedRange {
  readonly topic: string
  readonly firstId: bigint
  readonly lastId: bigint
}

export type RecordType = 'cursor' | 'producer' | 'waiting'

/** The entry for a record has the ids 0, and the name of the record in place of a topic. */
export function recordMark(type: RecordType, topic: string, name: string): MarkedRange {
  return { topic: `${type}:${topic}:${name}`, firstId: 0n, lastId: 0n }
}

export function isRecordMark({ lastId }: MarkedRange): boolean {
  return lastId === 0n
}

/** Writes nothing for an empty list, so the list must be the last field of its record. */
export function writeMarked(writer: RecordWriter, ranges: readonly MarkedRange[]): RecordWriter {
  for (const { topic, firstId, lastId } of ranges) writer.text(topic).id(firstId).id(lastId)
  return writer
}

export function readMarked(reader: RecordReader): MarkedRange[] {
  const ranges: MarkedRange[] = []
  while (!reader.ended)
    ranges.push({ topic: reader.text(), firstId: reader.id(), lastId: reader.id() })
  return ranges
}
