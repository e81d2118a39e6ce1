/** Reads as much of a table as it needs to know its delimiter and its header, because a pipe may be slow. */
import { CommentFilter, type QuotingSyntax, withoutComments } from './comment-lines.js'
import { InputError } from './input-error.js'
import { type LookedAhead, lookAhead, withoutFirst } from './look-ahead.js'
import { type TableShape, columnsOfTable, shapeOfTable } from './table-delimiter.js'
import { isAlwaysHeader, isSpaced, withUsedColumns } from './table-header.js'
import type { RowSyntax } from './table-rows.js'
import {
  cellsOf,
  completeRowsOf,
  delimiters,
  hasEnoughData,
  lineEndOf,
  rowsOf,
  sampleBytesMax,
  sampleRows,
} from './table-sample.js'

export interface LayoutOptions {
  /** The character between columns. Detected if undefined. */
  delimiter?: string | undefined
  /** The names of the columns, if the table has no header. */
  columns?: readonly string[] | undefined
  /** How many lines the caller has removed. If it is defined, no further title or comment precedes the table. */
  skipLines?: number | undefined
  /** The prefixes of the lines to leave out. */
  comment?: readonly string[] | undefined
  allowShortRows?: boolean | undefined
  /** Receives a sentence about each part of the input that was left out, or that may be no data. */
  onNote: (note: string) => Promise<void>
}

export interface TableLayout extends RowSyntax, TableShape {
  /** How many lines of the input precede `text`. */
  readonly linesBefore: number
  readonly text: AsyncIterable<Uint8Array>
}

/** If rows wait this long for the rest of the sample, the user learns why. */
const patienceMs = 2000

export async function layoutOf(
  source: AsyncIterable<Uint8Array>,
  name: string,
  options: LayoutOptions,
): Promise<TableLayout> {
  const { delimiter, columns, skipLines, comment = [] } = options
  // Many comments would fill the sample.
  const leading = { isOnlyLeading: true, ...anySyntax(delimiter) }
  const table = comment.length > 0 ? withoutComments(source, comment, leading) : source
  const { start, all, isWhole } = await readSample(table, name, options)
  const { text, named, bytesBefore } = textOf(start, options)
  if (options.allowShortRows && (delimiter ?? named) === undefined) {
    throw new InputError(`With --allow-short-rows, the delimiter of ${name} cannot be detected`, {
      advice: "Pass --delimiter ',' or ';' or tab",
      fault: 'options',
    })
  }
  const sample = (!isWhole && completeRowsOf(text)) || text
  const shape = {
    ...withUsedColumns(sample, shapeOf(sample, delimiter ?? named, name)),
    hasNoTitles: (columns ?? skipLines) !== undefined,
  }
  if (shape.columns === 1 && start.length >= sampleBytesMax && !hasEnoughData(text)) {
    throw new InputError(`${name} begins with too many comments to find its header`, {
      advice:
        'Remove the comments, or pass --skip-lines COUNT or --comment PREFIX. To store each line unchanged, pass --format lines',
    })
  }
  const syntax = {
    lineEnd: lineEndOf(text, shape.delimiter),
    isSpaced: columns === undefined && isSpaced(sample, shape),
  }
  const lines = withoutFirst(bytesBefore, all)
  const quoting = { delimiters: [shape.delimiter], ...syntax }
  return {
    ...shape,
    ...syntax,
    linesBefore: (skipLines ?? 0) + (named === undefined ? 0 : 1),
    text: comment.length > 0 ? withoutComments(lines, comment, quoting) : lines,
  }
}

async function readSample(
  source: AsyncIterable<Uint8Array>,
  name: string,
  options: LayoutOptions,
): Promise<LookedAhead> {
  let timer: NodeJS.Timeout | undefined
  try {
    return await lookAhead(source, (start) => {
      const { text, named } = textOf(start, options)
      const rows = completeRowsOf(text)
      if (start.length >= sampleBytesMax || hasEnoughData(rows)) return true
      const delimiter = options.delimiter ?? named
      if (delimiter !== undefined && needsNoSample(text, delimiter, options)) return true
      if (rows === '') return false
      timer ??= setTimeout(() => void options.onNote(waitingNote(name, delimiter)), patienceMs)
      return false
    })
  } finally {
    clearTimeout(timer)
  }
}

/** Whether no later row can change how the table is read. So the result does not depend on the timing of a pipe. */
function needsNoSample(text: string, delimiter: string, options: LayoutOptions): boolean {
  const [first] = rowsOf(text, [delimiter], false)
  // An LF may still follow a CR.
  if (first === undefined || /^\r\r?$/.test(text.slice(first.end))) return false
  if (options.columns !== undefined) return true
  return isAlwaysHeader(cellsOf(first), options.skipLines !== undefined)
}

function waitingNote(name: string, delimiter: string | undefined): string {
  const [unknown, option] =
    delimiter === undefined
      ? ['delimiter', "--delimiter, such as --delimiter ','"]
      : ['header', '--skip-lines with the number of lines above the header, which may be 0']
  return `The command waits for ${sampleRows + 1} lines of ${name} to detect its ${unknown}. To append each row at once, pass ${option}`
}

/** Excel reads the delimiter from a first line such as `sep=;`. */
function textOf(
  start: Uint8Array,
  { delimiter, comment = [] }: LayoutOptions,
): {
  text: string
  named: string | undefined
  bytesBefore: number
} {
  const text = String(start)
  const [first = '', named] = /^sep=(.)(?:\1*|[,;|\t ]*)(?:\r{0,2}\n|\r|$)/i.exec(text) ?? []
  const bytesBefore = Buffer.byteLength(first)
  if (comment.length === 0) return { text: text.slice(first.length), named, bytesBefore }
  const kept = new CommentFilter(comment, anySyntax(delimiter ?? named)).push(
    start.subarray(bytesBefore),
  )
  return { text: String(kept), named, bytesBefore }
}

/** The sample must allow for each syntax that the table may have. Its rows are filtered again when that is known. */
function anySyntax(delimiter: string | undefined): QuotingSyntax {
  return { delimiters: delimiter ? [delimiter] : delimiters, lineEnd: '\r', isSpaced: false }
}

function shapeOf(sample: string, delimiter: string | undefined, name: string): TableShape {
  if (delimiter !== undefined) {
    return { delimiter, columns: columnsOfTable(sample, delimiter) }
  }
  const shape = shapeOfTable(sample, true)
  if (shape !== undefined) return shape
  throw new InputError(`The delimiter of ${name} cannot be detected`, {
    advice:
      "Pass --delimiter ',' or ';' or tab, and --skip-lines COUNT if other lines precede the header. If it is not a table, pass --format lines",
  })
}
