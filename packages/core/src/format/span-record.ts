import type { RecordReader, RecordWriter } from './record.js'

/** What one opening of a log has changed. It ends where the next span begins. */
export interface Span {
  /** 1, 2, 3 … along one history. */
  readonly number: number
  /** Random, so that two copies of a log never continue with the same span. */
  readonly name: string
  /** The last id of the log before the span. */
  readonly afterId: bigint
  /** The first event of the span; 0n if that is not known. */
  readonly firstId: bigint
  /** Number of its commits that have changed cursors or waiting events, and had no event. */
  readonly changes: number
  /** A repair has lost something that the log had from this last id on. */
  readonly lostFromId: bigint | undefined
}

export const spanNameBytes = 8

export function writeSpan(writer: RecordWriter, span: Span): RecordWriter {
  const { name, afterId, firstId, changes, lostFromId } = span
  writer
    .id(BigInt(`0x${name}`))
    .id(afterId)
    .id(firstId)
    .number(changes)
  return lostFromId === undefined ? writer.number(0) : writer.number(1).id(lostFromId)
}

export function readSpan(reader: RecordReader, number: number): Span {
  const name = reader.id().toString(16)
  return {
    number,
    name: name.padStart(2 * spanNameBytes, '0'),
    afterId: reader.id(),
    firstId: reader.id(),
    changes: reader.number(),
    lostFromId: reader.number() === 0 ? undefined : reader.id(),
  }
}
