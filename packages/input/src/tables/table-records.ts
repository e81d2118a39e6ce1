/**
 * Reads the rows of a CSV or TSV table. Each row becomes a JSON object that maps
 * column names to text.
 */
import { CsvError } from 'csv-parse/sync'
import { columnNamesOf, skipAdvice } from './column-names.js'
import type { BadRow, InputRecord, WrittenRow, WrittenTable } from '../records/input-record.js'
import type { TableShape } from './table-delimiter.js'
import { indexNamesOf, leadingCellOf, whyNoHeader } from './table-header.js'
import { type LayoutOptions, type TableLayout, layoutOf } from './table-layout.js'
import { type Row, tableRowsOf } from './table-rows.js'
import { isBlank, titlesMax } from './table-sample.js'
import { InputError } from '../input-error.js'
import type { InputFormat } from '../input-format.js'
import { LaterHeaders } from './later-headers.js'
import {
  type Remark,
  commentAdvice,
  commentPrefixOf,
  possibleRemarkOf,
  refuseRemark,
  remarkOf,
  remarkOfRefused,
} from '../lines/remarks.js'
import { RemovedQuotes } from './removed-quotes.js'
import { shellWord } from '../shell-word.js'
import { TotalsRow } from './totals-row.js'

interface TableOptions extends LayoutOptions {
  /** What the user or the name of the file says. */
  format: InputFormat
  /** Gets the error of a row below the header, which is then left out. */
  onBadRow?: ((error: InputError, row: BadRow) => void) | undefined
  /** True if the caller may leave out a row that the table has yielded. */
  skipBadRows?: boolean | undefined
  /** True if the caller reads the fields of each row. */
  needsJson?: boolean | undefined
}

export async function* tableRecordsOf(
  source: AsyncIterable<Uint8Array>,
  name: string,
  options: TableOptions,
): AsyncGenerator<InputRecord[]> {
  const { onNote, onBadRow } = options
  const layout = await layoutOf(source, name, options)
  const table = new Table(name, layout, options)
  const records: InputRecord[] = []
  const passOn = async function* (): AsyncGenerator<InputRecord[]> {
    for (const note of table.notes.splice(0)) await onNote(note)
    if (records.length > 0) yield records.splice(0)
  }
  try {
    for await (const rows of tableRowsOf(layout.text, layout)) {
      for (const row of rows) {
        try {
          const record = table.take(row)
          if (record !== undefined) records.push(record)
        } catch (error) {
          // The rows before a bad one count, also if they have arrived together with it.
          yield* passOn()
          if (!onBadRow || !table.hasNames || !(error instanceof InputError)) throw error
          onBadRow(error, { row: table.refusedRowOf(row) })
        }
      }
      yield* passOn()
    }
    table.end()
  } catch (error) {
    throw error instanceof CsvError ? table.wrong(error) : error
  } finally {
    // The rows so far stay in the log, also if a later line stops the command.
    for (const note of table.summary) await onNote(note)
  }
}

const quoteAdvice = 'If the table never quotes its values, as in many logs, pass --literal-quotes'
const footerAdvice = 'To leave out the last lines, pass --skip-footer COUNT'
const syntaxAdvices: Partial<Record<CsvError['code'], string>> = {
  CSV_QUOTE_NOT_CLOSED: quoteAdvice,
  CSV_RECORD_INCONSISTENT_COLUMNS:
    'Check the delimiter and the line ends. To store each line unchanged, pass --format lines',
}

class Table {
  /** Notes about the last rows, to be shown to the user. */
  readonly notes: string[] = []
  readonly #totals = new TotalsRow()
  /** The first row that begins like a remark, until a note has named it. */
  #remark: { remark: Remark; place: string } | 'told' | undefined
  #hasPlainRow = false
  /** The prefixes of comments with which stored rows begin. */
  readonly #storedPrefixes = new Set<string | undefined>()
  #titles = 0
  /** Says what the first skipped line seems to be. */
  #firstSkipped: string | undefined
  #hasRow = false
  /** The place of the header, if a name in it has a line break. */
  #longHeader: string | undefined
  readonly #name: string
  readonly #shape: TableShape
  /** The column names as JSON, each with a colon. Undefined for a column without a name. */
  #names: readonly (string | undefined)[] | undefined
  /** The column names, if the caller reads fields, and if each name is a key as it is. */
  #keys: readonly string[] | undefined
  readonly #needsJson: boolean
  /** The names that the first columns get if the header has none for them. */
  #indexNames: readonly string[] = []
  readonly #notedColumns = new Set<number>()
  /** How many lines were read so far. */
  #lines: number
  readonly #lineEnd: string
  readonly #allowsShortRows: boolean
  readonly #skipsBadRows: boolean
  /** The names that the user has given to the columns. */
  readonly #columns: readonly string[] | undefined
  readonly #removedQuotes: RemovedQuotes | undefined
  /** The option that --literal-quotes needs, unless the user has passed it. */
  readonly #delimiterOption: string
  /** False if the table may be one of those that never quote, as many with tabs do. */
  readonly #trustsQuotes: boolean
  #laterHeaders: LaterHeaders | undefined
  #hasRepeatedHeader = false
  #written: WrittenTable

  constructor(name: string, layout: TableLayout, options: TableOptions) {
    const { columns, allowShortRows, literalQuotes = false } = options
    const { delimiter } = layout
    this.#removedQuotes = literalQuotes ? undefined : new RemovedQuotes(delimiter)
    const word = delimiter === '\t' ? 'tab' : shellWord(delimiter)
    this.#delimiterOption = options.delimiter === undefined ? ` --delimiter ${word}` : ''
    this.#written = { header: undefined, delimiter, repeatedColumns: undefined }
    this.#allowsShortRows = allowShortRows ?? false
    this.#skipsBadRows = options.skipBadRows ?? false
    this.#name = name
    this.#shape = layout
    this.#lines = layout.linesBefore
    this.#lineEnd = layout.lineEnd
    this.#columns = columns
    this.#laterHeaders = columns && new LaterHeaders(columns)
    this.#trustsQuotes = options.format === 'csv' || delimiter === ',' || delimiter === ';'
    this.#names = columns?.map(memberStartOf)
    this.#needsJson = options.needsJson ?? false
    if (this.#needsJson && columns?.every(isPlainKey)) this.#keys = columns
  }

  get hasNames(): boolean {
    return this.#names !== undefined
  }

  /** The notes for the end, about the rows so far. */
  get summary(): string[] {
    const unless = this.#skipsBadRows ? ', unless it is left out as a bad row' : ''
    return this.#totals.places.map(
      (place) =>
        `${place} looks like a row of totals, but is read as an event like the other rows${unless}. --skip-footer COUNT leaves out the last lines`,
    )
  }

  take(row: Row): InputRecord | undefined {
    const { record } = row
    const line = this.#lines + 1
    // The parser's own count takes a quoted CR LF for two lines.
    this.#lines = line + countIn(record, this.#lineEnd)
    if (record.every(isBlank)) return undefined
    const leading = leadingCellOf(record, this.#shape.delimiter)
    const place = `Line ${line} of ${this.#name}`
    if (this.#names !== undefined) {
      this.#checkQuotes(row, line)
      if (this.#lines > line && !this.#trustsQuotes) this.#checkJoinedRows(row, place)
      if (this.#isRepeatedHeader(record, place)) return undefined
      if (this.#shape.columns === 1 && this.#titles > 0) {
        this.#refuseSkipped('one column, but comments with several above it')
      }
      const text = this.#object(row, place)
      if (!this.#hasRow && this.#columns !== undefined) this.#noteRival(place)
      this.#noteFirstRemark(row, leading, place)
      this.#totals.take(record, place)
      this.#hasRow = true
      const loss = this.#removedQuotes?.take(row, place)
      if (loss !== undefined) this.notes.push(`${loss}. ${quoteAdvice}${this.#delimiterOption}`)
      const mayJoinRows = this.#lines > line && this.#isLikeRows(row)
      const written = this.#writtenRowOf(row, mayJoinRows)
      const json = this.#keys && { text, value: valueOfRow(this.#keys, record) }
      return { payload: Buffer.from(text), place, isRow: true, row: written, json }
    }
    const skipped = whyNoHeader(record, this.#shape)
    // A column of row numbers is often named `#`.
    const isNumbered = record.length > 1 && record[0]!.trim() === '#'
    // A line break in the first value shows that the line begins with a quotation mark, and so is no comment.
    const remark =
      skipped ?? (isNumbered || hasLineBreak(record[0]!) ? undefined : remarkOf(record[0]!))
    if (remark === 'a comment' && this.#lines > line) {
      throw new InputError(
        `${place} is a comment with an open quotation mark, so it includes the next lines`,
        {
          advice: `Remove the comment, or pass --skip-lines COUNT${this.#adviceOnComment(row)}`,
        },
      )
    }
    this.#checkQuotes(row, line)
    // Such comments may be the rows of a wider table, and the header its footer.
    const isWide = skipped === 'a comment' && record.length > this.#shape.columns
    if ((skipped === 'a title' || isWide) && ++this.#titles > titlesMax) {
      this.#refuseSkipped(`over ${titlesMax} titles, or comments with more values than its header`)
    }
    if (skipped !== undefined) {
      this.#firstSkipped ??= skipped
      this.notes.push(
        `${place} is ${skipped} above the header and is skipped: ${record[0]!.slice(0, 60)}`,
      )
    } else {
      this.#takeHeader(row, place)
      if (record.some(hasLineBreak)) {
        this.#longHeader = place
        this.notes.push(`${place}, the header, has a line break within a column name`)
      }
      if (!isNumbered) this.#noteRemark(remarkOfRefused(leading), place, 'the header')
      this.#noteRival(`${place}, the header,`)
    }
    return undefined
  }

  /** For a row that `take` has refused. */
  refusedRowOf(row: Row): WrittenRow {
    const hasLines = countIn(row.record, '\n') + countIn(row.record, this.#lineEnd) > 0
    return this.#writtenRowOf(row, hasLines)
  }

  /** Call this after the last row. */
  end(): void {
    // The skipped lines may have been the rows.
    if (this.#firstSkipped !== undefined && !this.#hasRow) {
      this.#refuseSkipped(`${this.#firstSkipped}, but no row`)
    }
    if (this.#longHeader !== undefined && !this.#hasRow) {
      throw new InputError(
        `${this.#longHeader} begins a header of several lines, but no row follows`,
        {
          advice: 'Close or remove its quotation mark, and end all lines in the same way',
        },
      )
    }
  }

  wrong(error: CsvError): InputError {
    const reason = error.message.replace(/ at line \d+/, '')
    const advice = syntaxAdvices[error.code]
    return new InputError(
      `${this.#name} is not a valid table: ${reason}, in the row at line ${this.#lines + 1}`,
      { cause: error, ...(advice && { advice }) },
    )
  }

  #takeHeader(row: Row, place: string): void {
    const { names, repeated } = columnNamesOf(row.record, place, this.#lines)
    this.#names = names.map((name) => (name === '' ? undefined : memberStartOf(name)))
    if (this.#needsJson && repeated === undefined && names.every(isPlainKey)) this.#keys = names
    this.#indexNames = indexNamesOf(names)
    this.#laterHeaders = new LaterHeaders(row.record)
    this.#written = { ...this.#written, header: Buffer.from(row.raw), repeatedColumns: repeated }
    if (repeated !== undefined) this.notes.push(repeated.note)
  }

  #writtenRowOf(row: Row, mayJoinRows: boolean): WrittenRow {
    return { table: this.#written, toBytes: () => Buffer.from(row.raw), mayJoinRows }
  }

  /** Whether the first and the last line of a row both have enough delimiters to be rows of their own. */
  #isLikeRows({ raw }: Row): boolean {
    const lines = raw.split(/[\r\n]+/).filter((line) => line !== '')
    const fits = (line = ''): boolean =>
      line.split(this.#shape.delimiter).length >= this.#names!.length
    return fits(lines[0]) && fits(lines.at(-1))
  }

  /** The parser lets text follow a closing quotation mark. In a value of several lines, two stray marks would join rows. */
  #checkQuotes({ record, raw }: Row, line: number): void {
    let at = 0
    for (const value of record) {
      if (!value.includes('\n') && !value.includes(this.#lineEnd)) continue
      const lastLine = line + countIn([value], this.#lineEnd)
      const quoted = `"${value.replaceAll('"', '""')}"`
      at = raw.indexOf(quoted, at)
      if (at === -1) {
        throw new InputError(
          `Line ${line} of ${this.#name} opens a quotation mark that closes in the middle of a value in line ${lastLine}`,
          {
            advice: `Put each value that has a quotation mark into quotation marks, and double the marks within it. ${quoteAdvice}`,
          },
        )
      }
      at += quoted.length
      line = lastLine
    }
  }

  /** Throws if each line of a row could be a row of its own. Two stray quotation marks would join them in this way. */
  #checkJoinedRows({ raw }: Row, place: string): void {
    const { delimiter } = this.#shape
    const columns = this.#names!.length
    const lines = raw.split(/[\r\n]+/).filter((line) => line !== '')
    if (columns === 1 || lines.some((line) => line.split(delimiter).length !== columns)) return
    const word = delimiter === '\t' ? 'tab' : shellWord(delimiter)
    throw new InputError(
      `${place} opens a quotation mark that joins ${lines.length} lines, although each looks like a row`,
      {
        advice: `${quoteAdvice}${this.#delimiterOption}. If they are one row, pass --format csv --delimiter ${word}`,
      },
    )
  }

  /** Throws for a header with other columns, unless the user has named them. The rows below it would get wrong names. */
  #isRepeatedHeader(record: readonly string[], place: string): boolean {
    const kind = this.#laterHeaders!.kindOf(record)
    if (kind === 'other' && this.#columns === undefined) {
      throw new InputError(
        `${place} looks like a second header, with other columns: ${this.#shown(record)}`,
        {
          advice:
            'Split the input above this line, and read each part by itself. If the line is data, replace the first header with --skip-lines COUNT and --columns NAMES',
          concernsAllRows: true,
        },
      )
    }
    if (kind !== 'same') return false
    if (!this.#hasRepeatedHeader)
      this.notes.push(`${place} repeats the names of the columns. Such lines are skipped`)
    return (this.#hasRepeatedHeader = true)
  }

  #shown(record: readonly string[]): string {
    return JSON.stringify(record.join(this.#shape.delimiter)).slice(0, 60)
  }

  #refuseSkipped(fault: string): never {
    throw new InputError(`${this.#name} seems to have ${fault}`, {
      advice:
        'Remove the lines above the header and below the rows. If the table has one column, remove its empty columns, and quote values that contain the delimiter. --skip-lines COUNT says where the header is',
      concernsAllRows: true,
    })
  }

  #noteRival(place: string): void {
    const { delimiter, rival } = this.#shape
    if (rival === undefined) return
    this.notes.push(
      `${place} is split at ${JSON.stringify(delimiter)}, but ${JSON.stringify(rival)} may be meant. Choose one with --delimiter`,
    )
  }

  /** A row such as `#2,Anna` is suspect only beside rows of another form. */
  #noteFirstRemark({ raw }: Row, leading: string, place: string): void {
    const remark = possibleRemarkOf(leading)
    if (remark === undefined) this.#hasPlainRow = true
    else {
      this.#storedPrefixes.add(commentPrefixOf(raw))
      this.#remark ??= { remark, place }
    }
    if (typeof this.#remark !== 'object' || !(this.#hasPlainRow || remarkOf(leading))) return
    this.#noteRemark(this.#remark.remark, this.#remark.place, 'a row')
    this.#remark = 'told'
  }

  #noteRemark(remark: Remark | undefined, place: string, role: string): void {
    if (remark === undefined) return
    this.notes.push(
      `${place} looks like ${remark}, but is read as ${role} of the table, unless --comment names its prefix`,
    )
  }

  #object(row: Row, place: string): string {
    const { record } = row
    const names = this.#names!
    if (record.length < names.length && !this.#allowsShortRows) {
      const fault = `has ${record.length} values for ${names.length} columns`
      this.#refuse(
        row,
        place,
        fault,
        'Correct or remove the row, or pass the right --delimiter. If rows omit empty last cells, also pass --allow-short-rows',
      )
    }
    // Each row comes here, so the loop makes no arrays.
    let members = ''
    for (let column = 0; column < Math.max(record.length, names.length); column++) {
      const name = names[column]
      const value = record[column] ?? ''
      if (name !== undefined) members += `${members && ','}${name}${jsonOfText(value)}`
      else if (value.trim() === '') continue
      else if (column < this.#indexNames.length)
        members += `${members && ','}${this.#indexMember(column, value)}`
      else {
        this.#refuse(
          row,
          place,
          `has a value in column ${column + 1}, which has no name`,
          `Add the column name to ${this.#columns ? '--columns' : 'the header'}, or quote values that contain the delimiter`,
        )
      }
    }
    return `{${members}}`
  }

  #indexMember(column: number, value: string): string {
    const name = JSON.stringify(this.#indexNames[column])
    if (!this.#notedColumns.has(column)) {
      this.#notedColumns.add(column)
      this.notes.push(`Column ${column + 1} of ${this.#name} has no name, so it is read as ${name}`)
    }
    return `${name}:${JSON.stringify(value)}`
  }

  /** Throws for a row with too few or too many values, and says what the row seems to be. */
  #refuse(row: Row, place: string, fault: string, advice: string): never {
    const { record } = row
    const rowFault = 'the wrong number of values'
    const comment = this.#adviceOnComment(row)
    const first = leadingCellOf(record, this.#shape.delimiter)
    if (record.length === 1 || remarkOf(first))
      refuseRemark(first, place, 'a row of the table', comment)
    if (this.#totals.isTotals(record)) {
      throw new InputError(`${place} looks like a row of totals, and ${fault}`, {
        advice: `Remove the row. ${footerAdvice}. If it is data: ${advice}`,
        rowFault,
      })
    }
    const remark = remarkOfRefused(first)
    const totals = this.#totals.places.at(-1)
    const general = [comment.slice(2), this.#adviceOnQuotes(row), advice, skipAdvice, footerAdvice]
      .filter(Boolean)
      .join('. ')
    const text = this.#shown(record)
    throw new InputError(
      `${place} ${remark ? `looks like ${remark}, and ` : ''}${fault}: ${text}`,
      {
        advice:
          totals === undefined
            ? general
            : `${totals} looks like a row of totals. Remove it and the lines after it. ${footerAdvice}`,
        rowFault,
      },
    )
  }

  /** Proposes --literal-quotes if the row's first line would then have a value for each column. */
  #adviceOnQuotes({ raw }: Row): string {
    const values = raw.split(this.#lineEnd, 1)[0]!.split(this.#shape.delimiter)
    const isQuoted = values.some((value) => /^\s*"[^"]*$/.test(value))
    return isQuoted && values.length === this.#names!.length ? quoteAdvice : ''
  }

  /** Proposes --comment, unless that would also leave out rows that are read already. */
  #adviceOnComment({ raw }: Row): string {
    const prefix = commentPrefixOf(raw)
    const followsCell = raw.startsWith(this.#shape.delimiter) || /^ *\t/.test(raw)
    return followsCell || this.#storedPrefixes.has(prefix) ? '' : commentAdvice(prefix)
  }
}

function hasLineBreak(value: string): boolean {
  return /[\r\n]/.test(value.trim())
}

function countIn(record: readonly string[], character: string): number {
  let count = 0
  for (const value of record) {
    for (let at = -1; (at = value.indexOf(character, at + 1)) !== -1;) count++
  }
  return count
}

function isPlainKey(name: string): boolean {
  return name !== '' && name !== '__proto__'
}

function valueOfRow(keys: readonly string[], cells: readonly string[]): Record<string, string> {
  const value: Record<string, string> = {}
  for (let column = 0; column < keys.length; column++) value[keys[column]!] = cells[column] ?? ''
  return value
}

/** Most cells need no escapes, and the test for those is faster than `JSON.stringify`. */
function jsonOfText(text: string): string {
  return /[^ !#-[\]-\ud7ff]/.test(text) ? JSON.stringify(text) : `"${text}"`
}

function memberStartOf(name: string): string {
  return `${JSON.stringify(name)}:`
}
