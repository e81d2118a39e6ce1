/**
 * Reads a CSV or TSV table: it passes over the lines above the header, and turns each row into a record.
 *
 * Above the header, it skips titles, which have a value only in their first cell, and "remarks", which are comments and
 * Markdown fences. A note is a hint for the user that does not stop the command.
 */
import { CsvError } from 'csv-parse/sync'
import { columnNamesOf } from './column-names.js'
import type { BadRow, InputRecord, WrittenRow, WrittenTable } from '../records/input-record.js'
import { footerAdvice, quoteAdvice, skipAdvice } from './table-advice.js'
import { indexNamesOf, leadingCellOf, whyNoHeader } from './table-header.js'
import { type LayoutOptions, type TableLayout, layoutOf } from './table-layout.js'
import { type Row, tableRowsOf } from './table-rows.js'
import { isBlank, titlesMax } from './table-sample.js'
import { InputError } from '../input-error.js'
import { type InputFormat, linesAdvice } from '../input-format.js'
import { LaterHeaders } from './later-headers.js'
import {
  commentAdvice,
  commentPrefixOf,
  refuseRemark,
  remarkOf,
  remarkOfRefused,
} from '../lines/remarks.js'
import { shellWord } from '../shell-word.js'
import { RowJson } from './row-json.js'
import { StrayQuotes } from './stray-quotes.js'
import { isTotalsRow } from './totals-row.js'

interface TableOptions extends LayoutOptions {
  /** What the user or the name of the file says. */
  format: InputFormat
  /** Gets the error of a row below the header, which is then left out. */
  onBadRow?: ((error: InputError, row: BadRow) => void) | undefined
  /** True if the caller reads the fields of each row. */
  needsJson?: boolean | undefined
  skipsLabels?: boolean | undefined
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
  const flush = async function* (): AsyncGenerator<InputRecord[]> {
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
          yield* flush()
          if (!onBadRow || !table.hasNames || !(error instanceof InputError)) throw error
          onBadRow(error, { row: table.refusedRowOf(row) })
        }
      }
      yield* flush()
    }
    table.end()
  } catch (error) {
    throw error instanceof CsvError ? table.wrong(error) : error
  } finally {
    // The rows so far stay in the log, also if a later line stops the command.
    if (table.last && isTotalsRow(table.last.cells))
      await onNote(`${table.last.place} looks like a row of totals. ${footerAdvice}`)
  }
}

const syntaxAdvices: Partial<Record<CsvError['code'], string>> = {
  CSV_QUOTE_NOT_CLOSED: quoteAdvice,
  CSV_RECORD_INCONSISTENT_COLUMNS: `Check the delimiter and the line ends. ${linesAdvice}`,
}

class Table {
  /** Notes about the last rows, to be shown to the user. */
  readonly notes: string[] = []
  last: { cells: readonly string[]; place: string } | undefined
  readonly #name: string
  readonly #shape: TableLayout
  readonly #options: TableOptions
  readonly #quotes: StrayQuotes
  /** Both exist as soon as the columns have names. */
  #json: RowJson | undefined
  #laterHeaders: LaterHeaders | undefined
  #written: WrittenTable
  /** How many lines were read so far. */
  #lines: number
  #titles = 0
  /** Says what the first skipped line seems to be. */
  #firstSkipped: string | undefined
  /** The place of the header, if a name in it has a line break. */
  #longHeader: string | undefined
  /** The prefixes of comments with which stored rows begin. */
  readonly #storedPrefixes = new Set<string | undefined>()
  /** The subjects of the notes that appear only once. */
  readonly #noted = new Set<number | 'header'>()

  constructor(name: string, layout: TableLayout, options: TableOptions) {
    this.#name = name
    this.#shape = layout
    this.#options = options
    this.#quotes = new StrayQuotes(name, layout, options.format)
    this.#written = { header: undefined, delimiter: layout.delimiter, repeatedColumns: undefined }
    this.#lines = layout.linesBefore
    if (options.columns) this.#nameColumns(options.columns, options.columns)
  }

  get hasNames(): boolean {
    return this.#json !== undefined
  }

  take(row: Row): InputRecord | undefined {
    const { record } = row
    const line = this.#lines + 1
    // The parser's own count takes a quoted CR LF for two lines.
    this.#lines = line + countIn(record, this.#shape.lineEnd)
    if (record.every(isBlank)) return undefined
    const place = `Line ${line} of ${this.#name}`
    const json = this.#json
    if (json === undefined) return void this.#takeUpToHeader(row, line, place)
    this.#quotes.checkEnds(row, line)
    this.#quotes.checkQuoting(row, line, json.columns)
    if (this.#isRepeatedHeader(record, place)) return undefined
    if (this.#shape.columns === 1 && this.#titles > 0) {
      this.#refuseSkipped('one column, but comments with several above it')
    }
    const isShort = record.length < json.columns && !this.#options.allowShortRows
    // In place of the JSON, `textOf` may return the index of a column that has a value but no name.
    const text = isShort ? undefined : json.textOf(record)
    if (typeof text !== 'string') this.#refuse(row, place, text)
    // `labels` is the row below the header, if that seems to describe the columns too, as units do.
    const isLabels = this.last === undefined && record.join() === this.#shape.labels?.join()
    if (isLabels && !this.#options.skipsLabels) this.#refuseLabels(record, line, json.names)
    this.#storedPrefixes.add(commentPrefixOf(row.raw))
    this.last = { cells: record, place }
    const mayJoinRows = this.#lines > line && this.#quotes.mayJoinRows(row, json.columns)
    const written = this.#writtenRowOf(row, mayJoinRows)
    const payload = Buffer.from(text)
    return { payload, place, isRow: true, row: written, json: json.parsedOf(record, text) }
  }

  /** For a row that `take` has refused. */
  refusedRowOf(row: Row): WrittenRow {
    const hasLines = countIn(row.record, '\n') + countIn(row.record, this.#shape.lineEnd) > 0
    return this.#writtenRowOf(row, hasLines)
  }

  /** Call this after the last row. */
  end(): void {
    if (this.last !== undefined) return
    // The skipped lines may have been the rows.
    if (this.#firstSkipped !== undefined) this.#refuseSkipped(`${this.#firstSkipped}, but no row`)
    if (this.#longHeader !== undefined) refuseLongHeader(this.#longHeader, 'but no row follows')
  }

  wrong(error: CsvError): InputError {
    const reason = error.message.replace(/ at line \d+/, '')
    const advice = syntaxAdvices[error.code]
    return new InputError(
      `${this.#name} is not a valid table: ${reason}, in the row at line ${this.#lines + 1}`,
      { cause: error, ...(advice && { advice }) },
    )
  }

  /** Takes the header, or a line above it. */
  #takeUpToHeader(row: Row, line: number, place: string): void {
    const { record } = row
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
    this.#quotes.checkEnds(row, line)
    if (skipped === undefined) return this.#takeHeader(row, place, isNumbered)
    // Such comments may be the rows of a wider table, and the header its footer.
    const isWide = skipped === 'a comment' && record.length > this.#shape.columns
    if ((skipped === 'a title' || isWide) && ++this.#titles > titlesMax) {
      this.#refuseSkipped(`over ${titlesMax} titles, or comments with more values than its header`)
    }
    this.#firstSkipped ??= skipped
    this.notes.push(
      `${place} is ${skipped} above the header and is skipped: ${record[0]!.slice(0, 60)}`,
    )
  }

  #takeHeader(row: Row, place: string, isNumbered: boolean): void {
    const { record, raw } = row
    if (record.some(hasLineBreak)) {
      this.#longHeader = place
      if (this.#quotes.joinsRows(row, record.length))
        refuseLongHeader(place, 'each of which looks like a row')
    }
    const { names, repeated } = columnNamesOf(record, place, this.#lines)
    this.#written = { ...this.#written, header: Buffer.from(raw), repeatedColumns: repeated }
    this.#nameColumns(names, record)
    if (repeated !== undefined) this.notes.push(repeated.note)
    const remark = !isNumbered && remarkOfRefused(leadingCellOf(record, this.#shape.delimiter))
    if (remark)
      this.notes.push(
        `${place} looks like ${remark}, but is read as the header of the table, unless --comment names its prefix`,
      )
  }

  #nameColumns(names: readonly string[], header: readonly string[]): void {
    const { needsJson = false, columns } = this.#options
    const needsValue = needsJson && this.#written.repeatedColumns === undefined
    this.#json = new RowJson(names, indexNamesOf(names), needsValue, (column, name) => {
      this.#noteOnce(
        column,
        `Column ${column + 1} of ${this.#name} has no name, so it is read as ${name}`,
      )
    })
    this.#laterHeaders = new LaterHeaders(header, columns !== undefined)
  }

  #noteOnce(subject: number | 'header', note: string): void {
    if (!this.#noted.has(subject)) this.notes.push(note)
    this.#noted.add(subject)
  }

  #writtenRowOf(row: Row, mayJoinRows: boolean): WrittenRow {
    return { table: this.#written, toBytes: () => Buffer.from(row.raw), mayJoinRows }
  }

  /** Throws for a header with other columns, because the rows below it would get wrong names. */
  #isRepeatedHeader(record: readonly string[], place: string): boolean {
    const kind = this.#laterHeaders!.kindOf(record)
    if (kind === 'other') {
      throw new InputError(
        `${place} looks like a second header, with other columns: ${this.#shown(record)}`,
        {
          advice:
            'Split the input above this line, and read each part by itself. If the line is data, replace the first header with --skip-lines COUNT and --columns NAMES',
          concernsAllRows: true,
        },
      )
    }
    if (kind === undefined) return false
    this.#noteOnce('header', `${place} repeats the names of the columns. Such lines are skipped`)
    return true
  }

  #shown(record: readonly string[]): string {
    return JSON.stringify(record.join(this.#shape.delimiter)).slice(0, 60)
  }

  #refuseLabels(record: readonly string[], line: number, written: readonly string[]): never {
    const indexNames = indexNamesOf(written)
    const names = [...indexNames, ...written.slice(indexNames.length)]
    const isList = names.every((name) => /^[^,\r\n]+$/.test(name))
    const columns = `--columns ${isList ? shellWord(names.join()) : 'NAMES'}`
    const [without, from] = [this.#lines, line - 1].map((count) => `--skip-lines ${count}`)
    const [kind, choices] = record.every((cell) => /^-*$/.test(cell))
      ? ['a line below the header', `${without} ${columns} if it is no data`]
      : [
          'units or a second header',
          `${without} ${columns} if it has units, or ${from} if it is the header`,
        ]
    throw new InputError(
      `Line ${line} of ${this.#name} looks like ${kind}: ${this.#shown(record)}`,
      { advice: `Pass ${choices}, or ${from} ${columns} if it is a row`, concernsAllRows: true },
    )
  }

  #refuseSkipped(fault: string): never {
    throw new InputError(`${this.#name} seems to have ${fault}`, {
      advice:
        'Remove the lines above the header and below the rows. If the table has one column, remove its empty columns, and quote values that contain the delimiter. --skip-lines COUNT says where the header is',
      concernsAllRows: true,
    })
  }

  /** Throws for a row with a value in a column without a name, or otherwise with too few values. */
  #refuse(row: Row, place: string, unnamed: number | undefined): never {
    const { record } = row
    const { columns } = this.#json!
    const comment = this.#adviceOnComment(row)
    const first = leadingCellOf(record, this.#shape.delimiter)
    if (record.length === 1 || remarkOf(first))
      refuseRemark(first, place, 'a row of the table', comment)
    const [fault, remedy] =
      unnamed === undefined
        ? [
            `has ${record.length} values for ${columns} columns`,
            'Correct or remove the row, or pass the right --delimiter. If rows omit empty last cells, also pass --allow-short-rows',
          ]
        : [
            `has a value in column ${unnamed + 1}, which has no name`,
            `Add the column name to ${this.#options.columns ? '--columns' : 'the header'}, or quote values that contain the delimiter`,
          ]
    const kind = isTotalsRow(record) ? 'a row of totals' : remarkOfRefused(first)
    const advice = [
      comment.slice(2),
      this.#quotes.adviceOn(row, columns),
      remedy,
      skipAdvice,
      footerAdvice,
    ]
    throw new InputError(
      `${place} ${kind ? `looks like ${kind}, and ` : ''}${fault}: ${this.#shown(record)}`,
      { advice: advice.filter(Boolean).join('. '), rowFault: 'the wrong number of values' },
    )
  }

  /** Proposes --comment, unless that would also leave out rows that are read already. */
  #adviceOnComment({ raw }: Row): string {
    const prefix = commentPrefixOf(raw)
    const followsCell = raw.startsWith(this.#shape.delimiter) || /^ *\t/.test(raw)
    return followsCell || this.#storedPrefixes.has(prefix) ? '' : commentAdvice(prefix)
  }
}

function refuseLongHeader(place: string, doubt: string): never {
  throw new InputError(`${place} begins a header of several lines, ${doubt}`, {
    advice:
      'Close or remove its quotation mark, and end all lines in the same way. To replace the header, pass --skip-lines COUNT and --columns NAMES',
  })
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
