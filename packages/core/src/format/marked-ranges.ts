/** The damaged events for which an export has marks. A log that imports these marks keeps the list. */
import type { RecordReader, RecordWriter } from './record.js'

export interface MarkedRange {
  readonly topic: string
  readonly firstId: bigint
  readonly lastId: bigint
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
