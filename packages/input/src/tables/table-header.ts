/** Tells the header of a table from the lines above it, which are titles, comments and Markdown fences. */
import { remarkOfRefused } from '../lines/remarks.js'
import { isBlank } from './table-sample.js'

export interface TableWidth {
  readonly columns: number
  /** The number of columns without a last one that is always empty. */
  readonly usedColumns: number
  /** True if the user has said where the table begins, so that no line is a title or a comment above it. */
  readonly hasNoTitles: boolean
}

/** Says what a row is if it cannot be the header. */
export function whyNoHeader(
  cells: readonly string[],
  { columns, usedColumns, hasNoTitles }: TableWidth,
): string | undefined {
  if (hasNoTitles) return undefined
  const remark = remarkOfRefused(cells[0]!)
  const isTitle = !hasSeveralValues(cells) && (cells.length < columns || columns > 2)
  if (isTitle) return remark ?? 'a title'
  // A header may begin like a comment: `# id,name`.
  const namesAll = cells.length >= usedColumns && cells.length <= columns
  return remark === 'a comment' && namesAll ? undefined : remark
}

/** Whether a first row is the header for any number of columns. */
export function isAlwaysHeader(cells: readonly string[], hasNoTitles: boolean): boolean {
  if (hasNoTitles) return !cells.every(isBlank)
  return remarkOfRefused(cells[0]!) === undefined && hasSeveralValues(cells)
}

/** A title has a value only in its first cell. */
export function hasSeveralValues(cells: readonly string[]): boolean {
  return cells.some((cell, column) => column > 0 && !isBlank(cell))
}

/**
 * Returns names for the first columns if the header has none for them. pandas and R write the labels of the rows there.
 * Several empty cells before a single name rather indent a title.
 */
export function indexNamesOf(header: readonly string[]): string[] {
  const names = header.map((name) => name.trim())
  const count = names.findIndex((name) => name !== '')
  if (count > 1 && names.filter((name) => name !== '').length === 1) return []
  return Array.from({ length: count }, (_, column) => {
    let name = count === 1 ? 'index' : `level_${column}`
    while (names.includes(name)) name = `_${name}`
    return name
  })
}

/** The cell that tells a remark. In TSV, a tab that indents a comment makes an empty cell. */
export function leadingCellOf(cells: readonly string[], delimiter: string): string {
  return (isBlank(delimiter) ? cells.find((cell) => !isBlank(cell)) : undefined) ?? cells[0]!
}
