/** The values of `cursors` entries: cursors of one topic and cursors over several have different records. */
import { isOverSeveral, listMark } from '../arguments/cursor-topics.js'
import {
  type CursorRecord,
  decodeCursorRecord,
  encodeCursorRecord,
  newCursorRecord,
} from './cursor-record.js'
import type { LogFeature } from './features.js'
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
function needsLogCursors(topics: string, { replays, acknowledged }: CursorRecord): boolean {
  // Ranges that were read from bits have no ids.
  const hasBits = acknowledged[0]?.toId === 0n
  return isOverSeveral(topics) || replays !== undefined || hasBits
}

/** The features that a log needs to store a cursor. */
export function featuresOfCursor(topics: string, record: CursorRecord): LogFeature[] {
  if (topics.startsWith(listMark)) return ['attributes', 'lists']
  return needsLogCursors(topics, record) ? ['attributes'] : []
}

export function newCursor(topics: string): CursorRecord {
  return isOverSeveral(topics) ? newLogCursorRecord : newCursorRecord
}
