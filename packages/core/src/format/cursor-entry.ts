/** The values of `cursors` entries: cursors of one topic and cursors over several have different records. */
import { isOverSeveral } from '../arguments/cursor-topics.js'
import {
  type CursorRecord,
  decodeCursorRecord,
  encodeCursorRecord,
  newCursorRecord,
} from './cursor-record.js'
import {
  decodeLogCursorRecord,
  encodeLogCursorRecord,
  newLogCursorRecord,
} from './log-cursor-record.js'

/** Encodes the record of a cursor; `topics` is the name of its topics (see cursor-topics.ts). */
export function encodeCursor(
  topics: string,
  record: CursorRecord,
  mayHaveBits = false,
): Uint8Array {
  return isOverSeveral(topics)
    ? encodeLogCursorRecord(record)
    : encodeCursorRecord(record, mayHaveBits)
}

/** Throws RecordError if the bytes are damaged. */
export function decodeCursor(topics: string, bytes: Uint8Array): CursorRecord {
  return isOverSeveral(topics) ? decodeLogCursorRecord(bytes) : decodeCursorRecord(bytes)
}

/** Whether earlier programs cannot read the record of a cursor. */
export function needsLogCursors(topics: string, { replays, acknowledged }: CursorRecord): boolean {
  // Ranges that were read from bits have no ids.
  const hasBits = acknowledged[0]?.toId === 0n
  return isOverSeveral(topics) || replays !== undefined || hasBits
}

export function newCursor(topics: string): CursorRecord {
  return isOverSeveral(topics) ? newLogCursorRecord : newCursorRecord
}
