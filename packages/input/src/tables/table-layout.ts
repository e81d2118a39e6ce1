/** Reads as much of a table as it needs to know its delimiter and its header, because a pipe may be slow. */
import { withoutComments } from '../lines/comment-lines.js'
import { InputError } from '../input-error.js'
import { linesAdvice } from '../input-format.js'
import { type LookedAhead, lookAhead, withoutFirst } from '../bytes/look-ahead.js'
import { type TableShape, obviousDelimiterOf, shapeOfTable } from './table-delimiter.js'
import { delimiterAdvice, delimiterOption, skipAdvice } from './table-advice.js'
import { isAlwaysHeader } from './table-header.js'
import { type NamedColumn, type Preamble, preambleOf } from './named-header.js'
import type { Row } from './table-rows.js'
import {
  completeRowsOf,
  dataRowsOf,
  delimiters,
  hasEnoughData,
  isBlank,
  sampleBytesMax,
  sampleRows,
} from './table-sample.js'

export interface LayoutOptions {
  /** The character between columns. Detected if undefined. */
  delimiter?: string | undefined
  /** True if only the name of the file says that it has tabs. */
  isTsvByName?: boolean
  /** The names of the columns, if the table has no header. */
  columns?: readonly string[] | undefined
  /** A column that an option names. */
  namedColumn?: NamedColumn | undefined
  /** How many lines the caller has removed. If it is defined, no further title or comment precedes the table. */
  skipLines?: number | undefined
  /** The prefixes of the lines to leave out. */
  comment?: readonly string[] | undefined
  literalQuotes?: boolean | undefined
  allowShortRows?: boolean | undefined
  /** Receives a sentence about each part of the input that was left out, or that may be no data. */
  onNote: (note: string) => Promise<void>
}

export interface TableLayout extends TableShape {
  /** How many lines of the input precede `text`. */
  readonly linesBefore: number
  readonly text: AsyncIterable<Uint8Array>
}

/** If rows wait this long for the rest of the sample, the user learns why. */
const noteDelayMs = 2000

/** Further rows of a sample would cost time, and hardly ever change the result. */
const comparedRowsMax = 200

/** What has arrived of a table. */
interface Start {
  /** The delimiter that the user or the table's first line names. */
  readonly delimiter: string | undefined
  /** The size of that line. */
  readonly bytesBefore: number
  readonly text: string
  readonly rows: readonly Row[]
}

export async function layoutOf(
  source: AsyncIterable<Uint8Array>,
  name: string,
  options: LayoutOptions,
): Promise<TableLayout> {
  const { columns, skipLines, comment = [], namedColumn } = options
  // Many comments would fill the sample.
  const table = comment.length > 0 ? withoutComments(source, comment, { isTable: true }) : source
  if (namedColumn === undefined || (columns ?? skipLines) !== undefined)
    return detectedLayoutOf(table, name, options)
  // The preamble is the text above the header, which is found by the column that an option names.
  const { start, all, preamble } = await readPreamble(table, name, namedColumn, options)
  const { delimiter, bytesBefore } = namedDelimiterOf(String(start), options)
  const skipped = String(start.subarray(bytesBefore, preamble?.bytes ?? 0))
  if (preamble === undefined || isBlank(skipped)) return detectedLayoutOf(all, name, options)
  const { lines, bytes } = preamble
  await options.onNote(
    `Line ${lines + 1} of ${name} is the header, because it has the column '${namedColumn.path}'. The text above it is skipped: ${JSON.stringify(skipped.trim().slice(0, 60))}`,
  )
  const rest = withoutFirst(bytes, all)
  return detectedLayoutOf(rest, name, { ...options, delimiter, skipLines: lines })
}

async function readPreamble(
  source: AsyncIterable<Uint8Array>,
  name: string,
  column: NamedColumn,
  options: LayoutOptions,
): Promise<LookedAhead & { preamble: Preamble | undefined }> {
  const find = (text: string): Preamble | undefined => {
    const { delimiter } = namedDelimiterOf(text, options)
    return preambleOf(text, column, delimiter === undefined ? delimiters : [delimiter], options)
  }
  let timer: NodeJS.Timeout | undefined
  try {
    const looked = await lookAhead(source, (start) => {
      const preamble = find(String(start))
      const note = `The command waits for a header with the column '${column.path}' in ${name}`
      if (preamble !== undefined) clearTimeout(timer)
      else timer ??= setTimeout(() => void options.onNote(note), noteDelayMs)
      return start.length >= sampleBytesMax || preamble?.isCertain === true
    })
    return { ...looked, preamble: find(String(looked.start) + (looked.isWhole ? '\n' : '')) }
  } finally {
    clearTimeout(timer)
  }
}

async function detectedLayoutOf(
  table: AsyncIterable<Uint8Array>,
  name: string,
  options: LayoutOptions,
): Promise<TableLayout> {
  const { columns, skipLines, comment = [], literalQuotes } = options
  const { start, all, isWhole, parsed } = await readSample(table, name, options)
  const { delimiter, bytesBefore, text, rows } = parsed
  if (options.allowShortRows && delimiter === undefined) {
    throw new InputError(`With --allow-short-rows, the delimiter of ${name} cannot be detected`, {
      advice: delimiterAdvice,
      fault: 'options',
    })
  }
  const end = dataRowsOf(rows)[comparedRowsMax]
  const compared = end === undefined ? rows : rows.slice(0, rows.indexOf(end))
  const sample = (!isWhole && compared.map(({ raw }) => raw).join('')) || text
  const shape = shapeOfTable(sample, delimiter, {
    comment,
    literalQuotes,
    hasNoTitles: (columns ?? skipLines) !== undefined,
    hasHeader: columns === undefined,
    allowShortRows: options.allowShortRows,
  })
  if (shape === undefined) {
    throw new InputError(`The delimiter of ${name} cannot be detected`, {
      advice: `${delimiterAdvice}. ${skipAdvice}. ${linesAdvice}`,
    })
  }
  if (
    shape.columns === 1 &&
    start.length >= sampleBytesMax &&
    rows.length > 0 &&
    dataRowsOf(rows).length === 0
  ) {
    throw new InputError(`${name} begins with too many comments to find its header`, {
      advice: `Remove the comments, or pass --skip-lines COUNT or --comment PREFIX. ${linesAdvice}`,
    })
  }
  const other =
    options.isTsvByName && shape.columns === 1 && obviousDelimiterOf(Buffer.from(sample))
  if (other) {
    throw new InputError(`${name} has no tabs, but ${JSON.stringify(other)} between its values`, {
      advice: `Pass ${delimiterOption(other)}. If it has only one column, pass --delimiter tab`,
    })
  }
  const linesBefore = (skipLines ?? 0) + (bytesBefore === 0 ? 0 : 1)
  if (shape.linesAboveTable !== undefined) {
    const above = linesBefore + shape.linesAboveTable
    throw new InputError(
      `Line ${above + 1} of ${name} looks like a second header, below lines with other columns`,
      {
        advice: `If those lines are no data, pass --skip-lines ${above}. Otherwise split the input there, or pass --skip-lines ${linesBefore} if the line is a row`,
      },
    )
  }
  return { linesBefore, text: withoutFirst(bytesBefore, all), ...shape }
}

async function readSample(
  source: AsyncIterable<Uint8Array>,
  name: string,
  options: LayoutOptions,
): Promise<LookedAhead & { parsed: Start }> {
  let parsed = startOf(Buffer.of(), options)
  let timer: NodeJS.Timeout | undefined
  try {
    const looked = await lookAhead(source, (start) => {
      parsed = startOf(start, options)
      const { delimiter, rows } = parsed
      if (start.length >= sampleBytesMax || hasEnoughData(rows)) return true
      const filled = rows.filter(({ raw }) => !isBlank(raw))
      if (filled.length === 0) return false
      // An LF may still follow a CR.
      const knowsLineEnd = filled.length > 1 || !parsed.text.endsWith('\r')
      if (delimiter !== undefined && knowsLineEnd && needsNoSample(filled[0]!, options)) return true
      timer ??= setTimeout(() => void options.onNote(waitingNote(name, delimiter)), noteDelayMs)
      return false
    })
    return { parsed, ...looked }
  } finally {
    clearTimeout(timer)
  }
}

/** Whether no later row can change how the table is read. So the result does not depend on the timing of a pipe. */
function needsNoSample({ record }: Row, { columns, skipLines }: LayoutOptions): boolean {
  return columns !== undefined || isAlwaysHeader(record, skipLines !== undefined)
}

function waitingNote(name: string, delimiter: string | undefined): string {
  const [unknown, option] =
    delimiter === undefined
      ? ['delimiter', "--delimiter, such as --delimiter ','"]
      : ['header', '--skip-lines with the number of lines above the header, which may be 0']
  return `The command waits for ${sampleRows + 1} lines of ${name} to detect its ${unknown}. To append each row at once, pass ${option}`
}

function startOf(start: Uint8Array, options: LayoutOptions): Start {
  const { delimiter, bytesBefore } = namedDelimiterOf(String(start), options)
  const text = String(start.subarray(bytesBefore))
  const rows = completeRowsOf(text, delimiter === undefined ? delimiters : [delimiter], options)
  return { delimiter, bytesBefore, text, rows }
}

/** Excel reads the delimiter from a first line such as `sep=;`. */
function namedDelimiterOf(
  text: string,
  options: LayoutOptions,
): Pick<Start, 'delimiter' | 'bytesBefore'> {
  const [first = '', named] = /^sep=(.)(?:\1*|[,;|\t ]*)(?:\r{0,2}\n|\r|$)/i.exec(text) ?? []
  return { delimiter: options.delimiter ?? named, bytesBefore: Buffer.byteLength(first) }
}
