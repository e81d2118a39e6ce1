/**
 * Reads the rows of a CSV or TSV table with a header. Each row becomes a JSON object that maps
 * column names to text.
 */
import { type CsvError, parse } from 'csv-parse'
import type { InputRecord } from './input-record.js'
import { lineBytesMax } from './lines.js'
import { lookAhead, withoutFirst } from './look-ahead.js'
import { type TableShape, columnsOfTable, shapeOfTable } from './table-delimiter.js'
import {
  indexNamesOf,
  isBlank,
  isSpaced,
  leadingCellOf,
  whyNoHeader,
  withUsedColumns,
} from './table-header.js'
import {
  completeRowsOf,
  hasEnoughData,
  lineEndOf,
  sampleBytesMax,
  titlesMax,
} from './table-sample.js'
import { InputError } from './input-error.js'
import { type Remark, refuseRemark, remarkOf, remarkOfRefused } from './remarks.js'
import { StoredRemarks } from './stored-remarks.js'
import { TotalsRow } from './totals-row.js'

interface TableOptions {
  /** The character between columns. Detected if undefined. */
  delimiter?: string | undefined
  /** Receives a sentence about each part of the input that was left out, or that may be no data. */
  onNote: (note: string) => Promise<void>
}

interface Row {
  record: readonly string[]
  /** The row as the input has it. */
  raw: string
}

export async function* tableRecordsOf(
  source: AsyncIterable<Uint8Array>,
  name: string,
  { delimiter, onNote }: TableOptions,
): AsyncGenerator<InputRecord[]> {
  const { start, all } = await lookAhead(source, isSample)
  const { text, named, bytesBefore } = textOf(start)
  const sample = (isSample(start) && completeRowsOf(text)) || text
  const shape = withUsedColumns(sample, shapeOf(sample, delimiter ?? named, name))
  if (shape.columns === 1 && start.length >= sampleBytesMax && !hasEnoughData(text)) {
    throw new InputError(`${name} begins with too many comments to find its header`, {
      advice: 'Remove the comments. To store each line unchanged, pass --format lines',
    })
  }
  const lineEnd = lineEndOf(text, shape.delimiter)
  const linesBefore = named === undefined ? 0 : 1
  const table = new Table(name, shape, linesBefore, lineEnd)
  const parser = parse({
    delimiter: shape.delimiter,
    max_record_size: lineBytesMax,
    // Some files mix line endings.
    record_delimiter: lineEnd === '\n' ? ['\r\r\n', '\r\n', '\n'] : ['\r\n', '\n', '\r'],
    ltrim: isSpaced(sample, shape),
    raw: true,
    relax_column_count: true,
    relax_quotes: true,
  })
  // The loop below throws this error after it has yielded the rows before it.
  let failure: unknown
  parser.on('error', (error) => (failure = error))
  const rows = function* (): Generator<InputRecord> {
    for (let row: Row | null; (row = parser.read() as Row | null) !== null;) {
      const record = table.take(row)
      if (record !== undefined) yield record
    }
  }
  let summary: string[] = []
  const passOn = async function* (records: InputRecord[]): AsyncGenerator<InputRecord[]> {
    for (const note of table.notes.splice(0)) await onNote(note)
    summary = table.summary
    if (records.length > 0) yield records
    if (failure !== undefined) throw table.wrong(failure as CsvError)
  }
  try {
    for await (const chunk of withoutFirst(bytesBefore, all)) {
      const written = new Promise((resolve) => parser.write(chunk, resolve))
      const records = [...rows()]
      await written
      yield* passOn([...records, ...rows()])
    }
    const ended = new Promise((resolve) => parser.once('end', resolve).once('error', resolve))
    parser.end()
    const records = [...rows()]
    await ended
    records.push(...rows())
    if (failure === undefined) table.end()
    yield* passOn(records)
  } finally {
    // The rows so far stay in the log, also if a later line stops the command.
    for (const note of summary) await onNote(note)
  }
}

function isSample(start: Uint8Array): boolean {
  return start.length >= sampleBytesMax || hasEnoughData(completeRowsOf(textOf(start).text))
}

/** Excel reads the delimiter from a first line such as `sep=;`. */
function textOf(start: Uint8Array): {
  text: string
  named: string | undefined
  bytesBefore: number
} {
  const text = String(start)
  const [first = '', named] = /^sep=(.)(?:\1*|[,;|\t ]*)(?:\r{0,2}\n|\r|$)/i.exec(text) ?? []
  return { text: text.slice(first.length), named, bytesBefore: Buffer.byteLength(first) }
}

function shapeOf(sample: string, delimiter: string | undefined, name: string): TableShape {
  if (delimiter !== undefined) {
    return { delimiter, columns: columnsOfTable(sample, delimiter) }
  }
  const shape = shapeOfTable(sample, true)
  if (shape !== undefined) return shape
  throw new InputError(`The delimiter of ${name} cannot be detected`, {
    advice: "Pass --delimiter ',' or ';' or tab. If it is not a table, pass --format lines",
  })
}

class Table {
  /** Notes about the last rows, to be shown to the user. */
  readonly notes: string[] = []
  readonly #totals = new TotalsRow()
  readonly #remarks = new StoredRemarks((remark, place) => this.#noteRemark(remark, place, 'a row'))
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
  /** The names that the first columns get if the header has none for them. */
  #indexNames: readonly string[] = []
  readonly #notedColumns = new Set<number>()
  /** How many lines were read so far. */
  #lines: number
  readonly #lineEnd: string

  constructor(name: string, shape: TableShape, linesBefore: number, lineEnd: string) {
    this.#name = name
    this.#shape = shape
    this.#lines = linesBefore
    this.#lineEnd = lineEnd
  }

  /** The notes for the end, about the rows so far. */
  get summary(): string[] {
    return [...this.#remarks.summary(this.#name), ...this.#totals.summary(this.#name)]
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
      if (this.#shape.columns === 1 && this.#titles > 0) {
        this.#refuseSkipped('one column, but comments with several above it')
      }
      const payload = this.#object(record, place)
      if (!this.#remarks.take(leading, place)) this.#remarks.takeOtherData()
      this.#totals.take(record, place)
      this.#hasRow = true
      return { payload, place, isRow: true }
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
          advice: 'Remove the comment',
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
      this.#names = namesOf(record, place)
      this.#indexNames = indexNamesOf(record)
      if (record.some(hasLineBreak)) {
        this.#longHeader = place
        this.notes.push(`${place}, the header, has a line break within a column name`)
      }
      if (!isNumbered) this.#noteRemark(remarkOfRefused(leading), place, 'the header')
      const { delimiter, rival } = this.#shape
      if (rival !== undefined) {
        this.notes.push(
          `${place}, the header, is split at ${JSON.stringify(delimiter)}, but ${JSON.stringify(rival)} may be ` +
            'meant. Choose one with --delimiter',
        )
      }
    }
    return undefined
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
    return new InputError(
      `${this.#name} is not a valid table: ${reason}, in the row at line ${this.#lines + 1}`,
      { cause: error },
    )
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
            advice:
              'Put each value that has a quotation mark into quotation marks, and double the marks within it',
          },
        )
      }
      at += quoted.length
      line = lastLine
    }
  }

  #refuseSkipped(fault: string): never {
    throw new InputError(`${this.#name} seems to have ${fault}`, {
      advice:
        'Remove the lines above the header and below the rows. If the table has one column, remove its empty columns, and quote values that contain the delimiter',
    })
  }

  #noteRemark(remark: Remark | undefined, place: string, role: string): void {
    if (remark === undefined) return
    this.notes.push(`${place} looks like ${remark}, but is read as ${role} of the table`)
  }

  #object(record: readonly string[], place: string): Uint8Array {
    const names = this.#names!
    if (record.length < names.length) {
      const fault = `has ${record.length} values for ${names.length} columns`
      this.#refuse(record, place, fault, 'Correct or remove the row, or pass the right --delimiter')
    }
    const members = record.flatMap((value, column) => {
      const name = names[column]
      if (name !== undefined) return [name + JSON.stringify(value)]
      if (value.trim() === '') return []
      if (column < this.#indexNames.length) return [this.#indexMember(column, value)]
      return this.#refuse(
        record,
        place,
        `has a value in column ${column + 1}, which has no name`,
        'Add the column name to the header, or quote values that contain the delimiter',
      )
    })
    return Buffer.from(`{${members.join(',')}}`)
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
  #refuse(record: readonly string[], place: string, fault: string, advice: string): never {
    const first = leadingCellOf(record, this.#shape.delimiter)
    if (record.length === 1 || remarkOf(first)) refuseRemark(first, place, 'a row of the table')
    if (this.#totals.isTotals(record)) {
      throw new InputError(`${place} looks like a row of totals, and ${fault}`, {
        advice: `Remove the row. If it is data: ${advice}`,
      })
    }
    const remark = remarkOfRefused(first)
    const totals = this.#totals.places.at(-1)
    throw new InputError(`${place} ${remark ? `looks like ${remark}, and ` : ''}${fault}`, {
      advice:
        totals === undefined
          ? advice
          : `${totals} looks like a row of totals. Remove it and the lines after it`,
    })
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

function namesOf(header: readonly string[], place: string): (string | undefined)[] {
  const names = header.map((name) => name.trim())
  const twice = names.find((name, column) => name !== '' && names.indexOf(name) !== column)
  if (twice !== undefined) {
    throw new InputError(
      `${place}, the header, has more than one column ${JSON.stringify(twice)}`,
      {
        advice: 'Give each column a unique name',
      },
    )
  }
  const value = names.find((name) => /^[-+]?[\d.,]*\d$/.test(name) && !/^(19|20)\d\d$/.test(name))
  if (value !== undefined) {
    throw new InputError(`${place} must contain column names, but contains the value ${value}`, {
      advice: 'Add a header above the rows. To store each line unchanged, pass --format lines',
    })
  }
  return names.map((name) => (name === '' ? undefined : `${JSON.stringify(name)}:`))
}
