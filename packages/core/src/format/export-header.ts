/** The content of the first frame of an export. */
import { GoetheError } from '../errors.js'
import { type RecordReader, RecordWriter } from './record.js'
import { type Span, readSpan, writeSpan } from './span-record.js'

export interface ExportHeader {
  readonly version: number
  readonly logId: string
  /** The export has the events after this id. */
  readonly after: bigint
  readonly lastId: bigint
  /** The last spans of the log, in order and without a gap. Undefined in an export of an earlier version. */
  readonly spans: readonly Span[] | undefined
}

const mark = 'goethe-export'

/** The spans follow the fields that earlier versions read. */
export function writeHeader(header: ExportHeader & { spans: readonly Span[] }): RecordWriter {
  const { version, logId, after, lastId, spans } = header
  const writer = new RecordWriter().text(mark).number(version).text(logId).id(after).id(lastId)
  writer.number(spans.length).number(spans[0]?.number ?? 0)
  for (const span of spans) writeSpan(writer, span)
  return writer
}

/** Reads the fields that all versions have in common. */
export function readVersion(reader: RecordReader): number {
  if (reader.text() === mark) return reader.number()
  throw new GoetheError('GOETHE_CORRUPT', 'This is not an export of an event log')
}

/** Reads the fields after the version. */
export function readHeader(reader: RecordReader, version: number): ExportHeader {
  const fields = { version, logId: reader.text(), after: reader.id(), lastId: reader.id() }
  if (reader.ended) return { spans: undefined, ...fields }
  const [count, first] = [reader.number(), reader.number()]
  const spans: Span[] = []
  while (spans.length < count) spans.push(readSpan(reader, first + spans.length))
  return { spans, ...fields }
}
