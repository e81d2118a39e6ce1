/**
 * Splits a table into rows, and yields each row as soon as its line ends. The stream of csv-parse would hold back the
 * newest row until more bytes arrive, so this module parses the complete lines of each chunk as a text of their own.
 */
import { CsvError, type Options, parse } from 'csv-parse/sync'
import { lineBytesMax } from '../records/text-options.js'
import { withPaddingInside } from './padded-quotes.js'

export interface Row {
  readonly record: readonly string[]
  /** The row as the input has it, with its line end. */
  readonly raw: string
}

export interface RowSyntax<Delimiter = string> {
  readonly delimiter: Delimiter
  readonly lineEnd: '\r' | '\n'
  /** Whether values lose their leading white space. */
  readonly isSpaced: boolean
  /** Whether quotation marks are ordinary characters. */
  readonly literalQuotes?: boolean | undefined
  /** Each line that begins with one of these texts becomes an empty row, unless it is part of a quoted value. */
  readonly comment?: readonly string[] | undefined
}

/** A sample has a list of the delimiters that may apply. It is short, so its rows may have any width. */
type AnySyntax = RowSyntax<string | string[]>

const quote = 0x22
const lineFeed = 0x0a
const carriageReturn = 0x0d

/** The values of a row have at most `lineBytesMax`, and quoting can double them. */
const rowBytesMax = 3 * lineBytesMax

/** A spreadsheet has at most 16,384 columns, and a table in PostgreSQL 1,600. Millions take seconds and much memory. */
const columnsMax = 100_000

/** Throws a CsvError for invalid syntax, after it has yielded the rows before it. */
export async function* tableRowsOf(
  source: AsyncIterable<Uint8Array>,
  syntax: RowSyntax,
): AsyncGenerator<Row[]> {
  const splitter = new RowSplitter(syntax)
  for await (const lines of wholeLinesOf(source, syntax)) {
    yield splitter.rowsOf(lines)
    if (splitter.error && !splitter.isInQuotes) throw splitter.error
  }
  if (splitter.error) throw splitter.error
}

export class RowSplitter {
  /** Why the lines after the last row are no row. */
  error: CsvError | undefined
  readonly #syntax: AnySyntax
  readonly #comment: RegExp | undefined
  /** The lines of a row whose quoted value is still open. */
  #open: Buffer[] = []
  #openBytes = 0
  #followsReturn = false

  constructor(syntax: AnySyntax) {
    this.#syntax = syntax
    this.#comment = commentPatternOf(syntax)
  }

  /** Whether further lines can end the error. */
  get isInQuotes(): boolean {
    return this.error?.code === 'CSV_QUOTE_NOT_CLOSED' && this.#openBytes <= rowBytesMax
  }

  /** Takes whole lines, and returns the rows that they complete. */
  rowsOf(lines: Buffer): Row[] {
    const text = this.#followsReturn && lines[0] === lineFeed ? lines.subarray(1) : lines
    // The option `comment` of csv-parse takes only one prefix, and no indented line.
    const [first, ...more] = this.#comment ? String(text).split(this.#comment) : []
    const rows = this.#parse(more.length === 0 ? text : Buffer.from(first!))
    // `more` alternates between a comment and the text behind it. Within an open quoted value, a comment is data.
    for (let at = 0; at < more.length && (!this.error || this.isInQuotes); at += 2) {
      const comment = this.error ? more[at]! : ''
      for (const row of this.#parse(Buffer.from(comment + more[at + 1]!))) rows.push(row)
    }
    this.#followsReturn = !this.error && text.at(-1) === carriageReturn
    return rows
  }

  #parse(lines: Buffer): Row[] {
    this.#open.push(lines)
    this.#openBytes += lines.length
    if (this.isInQuotes && !closesQuote(lines)) return []
    const { rows, rest, error } = parseRows(Buffer.concat(this.#open), this.#syntax)
    this.error = error
    this.#open = error ? [rest] : []
    this.#openBytes = error ? rest.length : 0
    return rows
  }
}

/** Its group is a comment without its line end. */
function commentPatternOf({ comment = [], delimiter, lineEnd }: AnySyntax): RegExp | undefined {
  if (comment.length === 0) return undefined
  const prefixes = comment.map((prefix) => RegExp.escape(prefix))
  const indent = delimiter.includes(' ') ? '' : ' *'
  return new RegExp(`(?<=^|[\n${lineEnd}])(${indent}(?:${prefixes.join('|')})[^\n${lineEnd}]*)`)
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
function plainRowsOf(text: Buffer, syntax: AnySyntax): Row[] | undefined {
  const { delimiter, lineEnd, isSpaced, literalQuotes } = syntax
  if (typeof delimiter !== 'string' || lineEnd !== '\n' || isSpaced) return undefined
  if (text.length >= columnsMax || (!literalQuotes && text.includes(quote))) return undefined
  const lines = text.toString().split('\n')
  const last = lines.pop()!
  const rows = lines.map((line): Row => {
    const values = line.endsWith('\r') ? line.replace(/\r?\r$/, '') : line
    return { record: values.split(delimiter), raw: `${line}\n` }
  })
  if (last !== '') rows.push({ record: last.split(delimiter), raw: last })
  return rows
}

/** After an error, `rest` is the text from the row that caused it. */
function parseRows(
  text: Buffer,
  syntax: AnySyntax,
): { rows: Row[]; rest: Buffer; error?: CsvError } {
  const plain = plainRowsOf(text, syntax)
  if (plain !== undefined) return { rows: plain, rest: text.subarray(text.length) }
  const { delimiter, lineEnd, isSpaced, literalQuotes } = syntax
  const rows: Row[] = []
  let end = 0
  const options: Options = {
    delimiter,
    quote: literalQuotes ? false : '"',
    max_record_size: lineBytesMax,
    // Some files mix line endings.
    record_delimiter: lineEnd === '\n' ? ['\r\r\n', '\r\n', '\n'] : ['\r\n', '\n', '\r'],
    ltrim: isSpaced,
    relax_column_count: true,
    relax_quotes: true,
    cast: typeof delimiter === 'string' && mayBeTooWide(text, delimiter) && checkedValue,
    on_record: (record, { bytes }) => {
      rows.push({ record, raw: text.toString('utf8', end, bytes) })
      end = bytes
      return undefined
    },
  }
  try {
    parse(literalQuotes ? text : withPaddingInside(text, syntax), options)
    return { rows, rest: text.subarray(end) }
  } catch (error) {
    if (!(error instanceof CsvError)) throw error
    return { rows, rest: text.subarray(end), error }
  }
}

/** A look at each value makes the parser several times slower, so only a text with enough delimiters gets it. */
function mayBeTooWide(text: Buffer, delimiter: string): boolean {
  return (
    text.length >= columnsMax && String(text).split(delimiter, columnsMax + 1).length > columnsMax
  )
}

function checkedValue(value: string, { index }: { index: number }): string {
  if (index < columnsMax) return value
  const message = `there are more than ${columnsMax.toLocaleString('en')} columns`
  throw new CsvError('CSV_RECORD_INCONSISTENT_COLUMNS', message)
}
