import { queriesToStore, readQueries, writeQueries } from './cursor-queries.js'
import { type CursorRecord, holdNumberOf, holdOfNumber, newCursorRecord } from './cursor-record.js'
import { RecordReader, RecordWriter } from './record.js'
import { readReplays, writeReplays } from './replay-record.js'
import { noWorkAhead, readWorkAhead, writeWorkAhead } from './work-ahead.js'
import { readReport, writeReport } from './projection-record.js'

/** The state of a new cursor over several topics. */
export const newLogCursorRecord: CursorRecord = { ...newCursorRecord, ahead: noWorkAhead }

/** Encodes the value of a `cursors` entry of several topics, which stands at an id. */
export function encodeLogCursorRecord(record: CursorRecord): Uint8Array {
  const writer = new RecordWriter()
    .id(record.id)
    .id(record.updatedAt)
    .number(record.session)
    .number(holdNumberOf(record))
  writeWorkAhead(writer, record.ahead ?? noWorkAhead)
  const { replays, report } = record
  // Each optional field needs those before it.
  const queries = queriesToStore(record) ?? (report && [])
  if (replays !== undefined || queries !== undefined) writeReplays(writer, replays ?? [])
  if (queries !== undefined) writeQueries(writer, queries)
  if (report !== undefined) writeReport(writer, report)
  return writer.seal()
}

/** Throws RecordError if the bytes are damaged. */
export function decodeLogCursorRecord(bytes: Uint8Array): CursorRecord {
  const reader = new RecordReader(bytes)
  const record: CursorRecord = {
    ...newCursorRecord,
    id: reader.id(),
    updatedAt: reader.id(),
    session: reader.number(),
    ...holdOfNumber(reader.number()),
    ahead: readWorkAhead(reader),
    replays: reader.ended ? undefined : readReplays(reader),
  }
  if (record.replays?.length === 0) record.replays = undefined
  if (!reader.ended) Object.assign(record, readQueries(reader))
  if (!reader.ended) record.report = readReport(reader)
  return record
}
