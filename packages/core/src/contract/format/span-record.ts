import type { RecordReader, RecordWriter } from './record.js'

/**
 * A log's history is a series of spans. Each has what one opening of the log has changed, and ends where the next
 * begins.
 */
export interface Span {
  /** 1, 2, 3 … along one history. */
  readonly number: number
  /** Random, so that two copies of a log never continue with the same span. */
  readonly name: string
  /** The last id of the log before the span. */
  readonly afterId: bigint
  /** The first event of the span; 0n if that is not known. */
  readonly firstId: bigint
  /** Number of its commits that have changed cursors or scheduled events, and had no event. */
  readonly changes: number
  /** Number of its commits that have trimmed, redacted or deleted events, or have set a retention. */
  readonly edits: number
  readonly loss: Loss | undefined
}

/** A repair or an export has lost something that the log had in a span. */
export interface Loss {
  /** The log had it from this last id on. */
  readonly fromId: bigint
  /** Tells this loss from others. It has 32 bits. */
  readonly hash: number
}

export const spanNameBytes = 8

/** Bits that tell which fields follow. */
const hasLoss = 1
const hasEdits = 2

export function writeSpan(writer: RecordWriter, span: Span): RecordWriter {
  const { name, afterId, firstId, changes, edits, loss } = span
  writer
    .id(BigInt(`0x${name}`))
    .id(afterId)
    .id(firstId)
    .number(changes)
    .number((loss === undefined ? 0 : hasLoss) | (edits === 0 ? 0 : hasEdits))
  if (loss !== undefined) writer.id(loss.fromId).number(loss.hash)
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
    loss: (fields & hasLoss) === 0 ? undefined : { fromId: reader.id(), hash: reader.number() },
    edits: (fields & hasEdits) === 0 ? 0 : reader.number(),
  }
}
