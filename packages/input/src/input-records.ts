/**
 * Splits an input into the parts that become events. Only this module recognises how an input is
 * written: its compression, its encoding, and whether it has lines, JSON documents or a table.
 */
import { withoutComments } from './lines/comment-lines.js'
import { withoutFirstLines, withoutLastLines } from './lines/outer-lines.js'
import type { Input } from './bytes/input.js'
import { type InputFormat, formatOfName } from './input-format.js'
import { withoutFragments } from './json/json-fragments.js'
import type { BadRow, InputRecord } from './records/input-record.js'
import { jsonRecordsOf } from './json/json-records.js'
import { InputError } from './input-error.js'
import { withoutBrokenJson } from './json/json-lines.js'
import { linesOf } from './lines/lines.js'
import { recognizeText } from './json/recognized-text.js'
import type { NamedColumn } from './tables/named-header.js'
import { tableRecordsOf } from './tables/table-records.js'
import { type TextOptions, describingBytesMax, lineBytesMax } from './records/text-options.js'
import { bytesEncoding, utf8TextOf } from './bytes/utf8-text.js'

/** Options that say how an input is written if that cannot be detected. */
export interface InputOptions {
  format?: InputFormat
  encoding?: string
  delimiter?: string
  /** How many lines precede the data or its header. Default: the reader of a table detects titles and comments. */
  skipLines?: number
  /** How many lines follow the data. Empty lines at the end do not count. */
  skipFooter?: number
  /** Leaves out each line that begins with one of these texts, unless it is part of a quoted value of a table. */
  comment?: readonly string[]
  /** The name or path of an array in each JSON document. Its elements are the records. */
  arrayField?: string
  /** Takes a document in which that array is null or missing as an empty page. Default: it is an error. */
  allowMissingArray?: boolean
  /** True if the same options have found records in an earlier input, so that no message doubts the path of the array. */
  followsRecords?: boolean
  /** The names of the columns of a table without a header. */
  columns?: readonly string[]
  /** A column that an option names. The first row with this name is the header. */
  namedColumn?: NamedColumn | undefined
  /** Gives the missing last cells of a row empty values. Default: such a row is an error. */
  allowShortRows?: boolean
  /** Takes quotation marks in a table as ordinary characters. Default: they quote values, as in CSV. */
  literalQuotes?: boolean
  /** Gets the error of each row that does not fit its table and of each broken line of JSON, and lets the reading continue. Default: it throws. */
  onBadRow?: ((error: InputError, row: BadRow) => void) | undefined
  /** True if the caller refuses a line that is not JSON, so that no note may say that it is stored. */
  needsJson?: boolean
  /**
   * Returns the size of the largest event, so that a larger record is refused before it is parsed. Pass it only if whole
   * records become payloads. It is called only while a record has more than 16 MiB.
   */
  recordBytesMax?: (() => Promise<number>) | undefined
  /**
   * Gets the error of a JSON value above that size, and lets the reading continue behind it. The reader then yields such
   * a line, and the caller must check its size. Default: both are errors.
   */
  onLargeValue?: ((error: InputError) => void) | undefined
  /** True if the caller leaves out the records that cannot become events. */
  skipBadRows?: boolean
  /** True if the caller would not store a row of units below the header. Default: such a row is an error. */
  skipsLabels?: boolean
}

/** Gets a remark for people, such as which format was detected. Reading waits for it. */
export type OnNote = (note: string) => Promise<void>

/** Yields the records of an input, as many at a time as have arrived. */
export async function* recordsOf(
  input: Input,
  options: InputOptions,
  onNote: OnNote,
): AsyncGenerator<InputRecord[]> {
  checkInputOptions(options)
  const { format: asked = 'auto', encoding, delimiter, skipLines, needsJson } = options
  const { skipFooter, comment = [], arrayField } = options
  const { name } = input
  const isNamed = asked === 'auto' && encoding !== bytesEncoding && arrayField === undefined
  const format = isNamed ? formatOfName(name) : asked
  const whole = utf8TextOf(input, name, encoding)
  const rest = skipLines ? withoutFirstLines(skipLines, whole, name) : whole
  const body = skipFooter ? withoutLastLines(skipFooter, rest, name, onNote) : rest
  // A line that describes an event, as in an export, may be much longer than one that is itself the payload.
  const mayBeLong = needsJson || format === 'events' || options.skipBadRows
  const bytesMax = mayBeLong ? describingBytesMax : lineBytesMax
  const textOptions = { ...options, name, linesBefore: skipLines ?? 0, bytesMax, onNote }
  const knownDelimiter = delimiter ?? (format === 'tsv' ? '\t' : undefined)
  if (options.literalQuotes && knownDelimiter === undefined) {
    throw new InputError('--literal-quotes needs the delimiter of a table', {
      advice: "Pass --delimiter ',' or ' ' or tab",
      fault: 'options',
    })
  }
  if (isTable(format, options)) {
    const isTsvByName = isNamed && format === 'tsv' && delimiter === undefined
    yield* tableRecordsOf(body, name, {
      ...options,
      format,
      isTsvByName,
      delimiter: knownDelimiter,
      onNote,
    })
    return
  }
  const text = comment.length > 0 ? withoutComments(body, comment) : body
  if (arrayField !== undefined || format === 'json') {
    yield* jsonRecordsOf(text, textOptions)
  } else if (format === 'lines' || encoding === bytesEncoding) {
    yield* lineRecordsOf(text, textOptions)
  } else {
    const { all, format: found, note } = await recognizeText(text, input)
    if (note !== undefined && format !== 'events') await onNote(note)
    const lines = lineRecordsOf(all, textOptions, withoutByteOrderMark)
    if (found === 'json') yield* jsonRecordsOf(all, textOptions)
    else if (needsJson || format === 'events') yield* lines
    else yield* withoutBrokenJson(withoutFragments(lines), textOptions)
  }
}

/** Throws for options that describe no input. */
export function checkInputOptions(options: InputOptions): void {
  const { format = 'auto', skipLines = 0, skipFooter = 0, comment = [], columns } = options
  const refuse = (message: string): never => {
    throw new InputError(message, { fault: 'options' })
  }
  if (!Number.isSafeInteger(skipLines) || skipLines < 0)
    refuse('--skip-lines must be a whole number from 0')
  if (!Number.isSafeInteger(skipFooter) || skipFooter < 0)
    refuse('--skip-footer must be a whole number from 0')
  if (!Array.isArray(comment) || !comment.every((prefix: string) => /^\S[^\r\n]*$/.test(prefix)))
    refuse(
      "--comment must be the first characters of a line, such as '#', without white space before them",
    )
  if (options.arrayField === '') refuse('--array-field must be the name or the path of a field')
  if (options.allowMissingArray && options.arrayField === undefined)
    refuse('--allow-missing-array needs --array-field')
  const conflicting = options.arrayField === undefined ? undefined : optionWithoutJson(options)
  if (conflicting !== undefined)
    refuse(`--array-field works only with JSON, not with ${conflicting}`)
  if (options.encoding === bytesEncoding && (format === 'json' || isTable(format, options))) {
    refuse(
      '--encoding bytes works only with lines, because tables and JSON documents are text. Pass their encoding, such as --encoding windows-1252',
    )
  }
  if (columns === undefined) return
  if (!['auto', 'csv', 'tsv'].includes(format)) {
    refuse(`--columns works only with tables, not with --format ${format}`)
  }
  if (!Array.isArray(columns) || columns.length === 0 || columns.includes('')) {
    refuse('--columns must be a list with a name for each column, such as day,item,price')
  }
  const repeated = columns.find((name, column) => columns.indexOf(name) !== column)
  if (repeated !== undefined) refuse(`--columns must not have the name '${repeated}' twice`)
}

function isTable(format: InputFormat, { delimiter, columns }: InputOptions): boolean {
  if (format === 'auto') return (delimiter ?? columns) !== undefined
  return format === 'csv' || format === 'tsv'
}

/** Returns an option which says that the input is no JSON. */
function optionWithoutJson(options: InputOptions): string | undefined {
  const { format = 'auto', delimiter, columns, encoding } = options
  if (['lines', 'csv', 'tsv'].includes(format)) return `--format ${format}`
  if (delimiter !== undefined) return '--delimiter'
  if (columns !== undefined) return '--columns'
  return encoding === bytesEncoding ? '--encoding bytes' : undefined
}

async function* lineRecordsOf(
  text: AsyncIterable<Uint8Array>,
  options: TextOptions,
  payloadOf = (line: Uint8Array): Uint8Array => line,
): AsyncGenerator<InputRecord[]> {
  const { name } = options
  let number = options.linesBefore
  for await (const lines of linesOf(text, options)) {
    const records: InputRecord[] = []
    for (const line of lines) {
      number++
      const payload = payloadOf(line)
      if (!isBlank(payload)) records.push({ payload, place: `Line ${number} of ${name}` })
    }
    yield records
  }
}

/** `cat` leaves a byte order mark between files. */
function withoutByteOrderMark(line: Uint8Array): Uint8Array {
  return line[0] === 0xef && line[1] === 0xbb && line[2] === 0xbf ? line.subarray(3) : line
}

function isBlank(line: Uint8Array): boolean {
  return line.every((byte) => byte === 0x20 || byte === 0x09 || byte === 0x0d)
}
