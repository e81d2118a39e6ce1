/** The content of the first frame of an export. */
import { GoetheError } from '../errors.js'
import { type MarkedRange, readMarked, writeMarked } from './marked-ranges.js'
import { type RecordReader, RecordWriter } from './record.js'
import { type Span, readSpan, writeSpan } from './span-record.js'

export interface ExportHeader {
  readonly version: number
  readonly logId: string
  /** The export has the events after this id. */
  readonly after: bigint
  readonly lastId: bigint
  /**
   * The end of the log's history: one span for each opening that has written, in order and without a gap. Undefined in
   * an export of an earlier version.
   */
  readonly spans: readonly Span[] | undefined
  /** Whether the export has scheduled events. False also in an export of an earlier version. */
  readonly hasWaiting: boolean
  /** The export has placeholders for these damaged events, and leaves out these records. */
  readonly marked: readonly MarkedRange[]
}

const mark = 'goethe-export'

/** Earlier versions read only the fields before the spans. */
export function writeHeader(header: ExportHeader & { spans: readonly Span[] }): RecordWriter {
  const { version, logId, after, lastId, spans, hasWaiting, marked } = header
  const writer = new RecordWriter().text(mark).number(version).text(logId).id(after).id(lastId)
  writer.number(spans.length).number(spans[0]?.number ?? 0)
  for (const span of spans) writeSpan(writer, span)
  if (!hasWaiting && marked.length === 0) return writer
  return writeMarked(writer.number(hasWaiting ? 1 : 0), marked)
}

/** Reads the fields that all versions have in common. */
export function readVersion(reader: RecordReader): number {
  if (reader.text() === mark) return reader.number()
  throw new GoetheError(
    'GOETHE_CORRUPT',
    'This is not an export of an event log; use what exportTo() or `goethe backup` wrote',
  )
}

/** Reads the fields after the version. */
export function readHeader(reader: RecordReader, version: number): ExportHeader {
  const fields = { version, logId: reader.text(), after: reader.id(), lastId: reader.id() }
  if (reader.ended) return { spans: undefined, hasWaiting: false, marked: [], ...fields }
  const [count, first] = [reader.number(), reader.number()]
  const spans: Span[] = []
  while (spans.length < count) spans.push(readSpan(reader, first + spans.length))
  const hasWaiting = !reader.ended && reader.number() === 1
  return { spans, hasWaiting, marked: readMarked(reader), ...fields }
}
