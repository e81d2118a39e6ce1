/**
 * Splits a table into rows, and yields each row as soon as its line ends. The stream of csv-parse would hold back the
 * newest row until more bytes arrive, so this module parses the complete lines of each chunk as a text of their own.
 */
import { isUtf8 } from 'node:buffer'
import { CsvError, type Options, parse } from 'csv-parse/sync'
import { columnsMax, wideRowIn } from './table-width.js'
import { lineBytesMax } from './text-options.js'

export interface Row {
  record: readonly string[]
  /** The row as the input has it, but maybe with only the first byte of each delimiter and line end. */
  raw: string
  /** The exact text of the row. */
  readonly bytes: Uint8Array
}

export interface RowSyntax {
  readonly delimiter: string
  readonly lineEnd: '\r' | '\n'
  /** Whether values lose their leading white space. */
  readonly isSpaced: boolean
}

const quote = 0x22
const lineFeed = 0x0a
const carriageReturn = 0x0d

/** The values of a row have at most `lineBytesMax`, and quoting can double them. */
const rowBytesMax = 3 * lineBytesMax

/** Throws a CsvError for invalid syntax, after it has yielded the rows before it. */
export async function* tableRowsOf(
  source: AsyncIterable<Uint8Array>,
  syntax: RowSyntax,
): AsyncGenerator<Row[]> {
  /** The lines of a row whose quoted value is still open. */
  let open: Buffer[] = []
  let openBytes = 0
  let followsReturn = false
  for await (const next of wholeLinesOf(source, syntax)) {
    const lines: Buffer = followsReturn && next[0] === lineFeed ? next.subarray(1) : next
    open.push(lines)
    openBytes += lines.length
    if (open.length > 1 && !closesQuote(lines) && openBytes <= rowBytesMax) continue
    const { rows, rest, error } = parseRows(Buffer.concat(open), syntax)
    yield rows
    if (error && (error.code !== 'CSV_QUOTE_NOT_CLOSED' || rest.length > rowBytesMax)) throw error
    open = error ? [rest] : []
    openBytes = error ? rest.length : 0
    followsReturn = !error && lines.at(-1) === carriageReturn
  }
  const { rows, error } = parseRows(Buffer.concat(open), syntax)
  yield rows
  if (error) throw error
}

/** Yields the text in parts that end with a line, or with the text itself. */
async function* wholeLinesOf(
  source: AsyncIterable<Uint8Array>,
  { lineEnd }: RowSyntax,
): AsyncGenerator<Buffer> {
  let pending: Uint8Array[] = []
  let pendingBytes = 0
  for await (const chunk of source) {
    const end = Math.max(chunk.lastIndexOf(lineFeed), chunk.lastIndexOf(lineEnd.charCodeAt(0))) + 1
    if (end > 0) {
      yield Buffer.concat([...pending, chunk.subarray(0, end)])
      pending = []
      pendingBytes = 0
    }
    pending.push(chunk.subarray(end))
    pendingBytes += chunk.length - end
    if (pendingBytes > rowBytesMax) {
      throw new CsvError('CSV_MAX_RECORD_SIZE', `a line has more than ${rowBytesMax} bytes`)
    }
  }
  if (pendingBytes > 0) yield Buffer.concat(pending)
}

/** Within a quoted value, two quotation marks stand for one, and any other mark closes the value. */
function closesQuote(lines: Buffer): boolean {
  return lines.toString('latin1').replaceAll('""', '').includes('"')
}

/** Lines without quotation marks need no parser, which would take a quarter of the time of an import. */
function plainRowsOf(text: Buffer, delimiter: string): Row[] | undefined {
  if (text.length >= columnsMax || text.includes(quote) || !isUtf8(text)) return undefined
  const lines = text.toString().split('\n')
  const last = lines.pop()!
  const rows = lines.map((line) => {
    const values = line.endsWith('\r') ? line.replace(/\r?\r$/, '') : line
    return new PlainRow(values.split(delimiter), `${line}\n`)
  })
  if (last !== '') rows.push(new PlainRow(last.split(delimiter), last))
  return rows
}

class PlainRow implements Row {
  readonly record: readonly string[]
  readonly raw: string

  constructor(record: readonly string[], raw: string) {
    this.record = record
    this.raw = raw
  }

  get bytes(): Uint8Array {
    return Buffer.from(this.raw)
  }
}

/** After an error, `rest` is the text from the row that caused it. */
function parseRows(
  text: Buffer,
  { delimiter, lineEnd, isSpaced }: RowSyntax,
): { rows: Row[]; rest: Buffer; error?: CsvError } {
  const plain = lineEnd === '\n' && !isSpaced ? plainRowsOf(text, delimiter) : undefined
  if (plain !== undefined) return { rows: plain, rest: text.subarray(text.length) }
  const rows: Row[] = []
  let end = 0
  const options: Options = {
    delimiter,
    max_record_size: lineBytesMax,
    // Some files mix line endings.
    record_delimiter: lineEnd === '\n' ? ['\r\r\n', '\r\n', '\n'] : ['\r\n', '\n', '\r'],
    ltrim: isSpaced,
    raw: true,
    relax_column_count: true,
    relax_quotes: true,
    on_record: (row: unknown, { bytes }) => {
      const { record, raw } = row as Row
      rows.push({ record, raw, bytes: text.subarray(end, bytes) })
      end = bytes
      return undefined
    },
  }
  try {
    const wideRow = wideRowIn(text, delimiter, lineEnd)
    parse(text.subarray(0, wideRow), options)
    if (wideRow !== undefined) {
      const message = `there are more than ${columnsMax.toLocaleString('en')} columns`
      throw new CsvError('CSV_RECORD_INCONSISTENT_COLUMNS', message)
    }
    return { rows, rest: text.subarray(end) }
  } catch (error) {
    if (!(error instanceof CsvError)) throw error
    return { rows, rest: text.subarray(end), error }
  }
}
