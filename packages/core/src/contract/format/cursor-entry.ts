/** The values of `cursors` entries: cursors of one topic and cursors over several have different records. */
import { isOverSeveral, listMark } from '../arguments/cursor-topics.js'
import { decodeWithTaggedFields, encodeWithTaggedFields, hasTaggedFields } from './cursor-fields.js'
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
  const fixed = isOverSeveral(topics)
    ? encodeLogCursorRecord(record)
    : encodeCursorRecord(record, mayHaveBits)
  return encodeWithTaggedFields(fixed, record)
}

/** Throws RecordError if the bytes are damaged. A result with `deltas` lacks its lists, which are stored apart. */
export function decodeCursor(topics: string, bytes: Uint8Array): CursorRecord {
  return decodeWithTaggedFields(
    bytes,
    isOverSeveral(topics) ? decodeLogCursorRecord : decodeCursorRecord,
  )
}

/** Whether earlier programs cannot read the record of a cursor. */
function needsLogCursors(topics: string, { replays, acknowledged }: CursorRecord): boolean {
  // Ranges that were read from bits have no ids.
  const hasBits = acknowledged[0]?.toId === 0n
  return isOverSeveral(topics) || replays !== undefined || hasBits
}

/** The features that a log needs to store a cursor. */
export function featuresOfCursor(topics: string, record: CursorRecord): LogFeature[] {
  const features: LogFeature[] = needsLogCursors(topics, record) ? ['attributes'] : []
  if (topics.startsWith(listMark)) features.push('lists')
  if (hasTaggedFields(record)) features.push('fields')
  return features
}

export function newCursor(topics: string): CursorRecord {
  return isOverSeveral(topics) ? newLogCursorRecord : newCursorRecord
}
