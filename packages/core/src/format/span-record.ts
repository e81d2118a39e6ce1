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
  /** Number of its commits that have trimmed, redacted or deleted events, or have set a retention. */
  readonly edits: number
  /** A repair has lost something that the log had from this last id on. */
  readonly lostFromId: bigint | undefined
}

export const spanNameBytes = 8

/** Bits that tell which fields follow. */
const hasLoss = 1
const hasEdits = 2

export function writeSpan(writer: RecordWriter, span: Span): RecordWriter {
  const { name, afterId, firstId, changes, edits, lostFromId } = span
  writer
    .id(BigInt(`0x${name}`))
    .id(afterId)
    .id(firstId)
    .number(changes)
    .number((lostFromId === undefined ? 0 : hasLoss) | (edits === 0 ? 0 : hasEdits))
  if (lostFromId !== undefined) writer.id(lostFromId)
  return edits === 0 ? writer : writer.number(edits)
}

export function readSpan(reader: RecordReader, number: number): Span {
  const name = reader.id().toString(16)
  const [afterId, firstId, changes, fields] = [
    reader.id(),
    reader.id(),
    reader.number(),
    reader.number(),
  ]
  return {
    number,
    name: name.padStart(2 * spanNameBytes, '0'),
    afterId,
    firstId,
    changes,
    lostFromId: (fields & hasLoss) === 0 ? undefined : reader.id(),
    edits: (fields & hasEdits) === 0 ? 0 : reader.number(),
  }
}
