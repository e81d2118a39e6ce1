/** Splits the beginning of a table into rows, and tells when it is long enough to show the table's shape. */
import { remarkOf, remarkOfRefused } from '../lines/remarks.js'
import { type Row, RowSplitter, type RowSyntax } from './table-rows.js'

export const delimiters = [',', ';', '\t', '|']
/** A spreadsheet may have many lines above its header. More than these are rows of one column. */
export const titlesMax = 20
/** With its comments, a sample needs no more bytes than these. */
export const sampleBytesMax = 1024 * 1024
/** This many characters or rows are enough to detect the shape of a table. */
const sampleLength = 64 * 1024
/** The titles leave room for the header and a row. */
export const sampleRows = titlesMax + 2

/** What is known of a table before its sample is read. */
export type SampleSyntax = Partial<Pick<RowSyntax, 'comment' | 'literalQuotes' | 'isSpaced'>>

/** Returns the rows up to the first error, such as a quoted value that is still open. Any line end ends a row. */
export function rowsOf(sample: string, delimiter: string[], syntax: SampleSyntax = {}): Row[] {
  const { comment, literalQuotes, isSpaced = false } = syntax
  const splitter = new RowSplitter({ delimiter, lineEnd: '\r', isSpaced, comment, literalQuotes })
  return splitter.rowsOf(Buffer.from(sample))
}

/** Leaves out a last row that has not ended. With another delimiter, the lines of its open value would look like rows. */
export function completeRowsOf(sample: string, delimiter: string[], syntax?: SampleSyntax): Row[] {
  const end = Math.max(sample.lastIndexOf('\n'), sample.lastIndexOf('\r')) + 1
  return rowsOf(sample.slice(0, end), delimiter, syntax)
}

export function isFilled({ record }: Row): boolean {
  return !record.every(isBlank)
}

export function isBlank(cell: string): boolean {
  return cell.trim() === ''
}

/**
 * Leaves out empty rows, comments and Markdown fences. At the beginning, that includes lines such as `#id,name`, which
 * may be the header.
 */
export function dataRowsOf(rows: readonly Row[]): Row[] {
  const first = rows.findIndex((row) => isFilled(row) && remarkOfRefused(row.raw) === undefined)
  if (first === -1) return []
  return rows.slice(first).filter((row) => isFilled(row) && remarkOf(row.raw) === undefined)
}

/** Comments do not count, because they show nothing of the table. */
export function hasEnoughData(rows: readonly Row[]): boolean {
  const data = dataRowsOf(rows)
  const length = data.reduce((sum, { raw }) => sum + raw.length, 0)
  return data.length > sampleRows || length >= sampleLength
}

/** The end of the first line with text. Python on Windows may write CR CR LF. */
export function lineEndOf(rows: readonly Row[]): '\r' | '\n' {
  const first = rows.findIndex(({ raw }) => !isBlank(raw))
  return rows[first]?.raw.endsWith('\r') && rows[first + 1]?.raw !== '\r\n' ? '\r' : '\n'
}
