/** Tells the header of a table from the lines above it. */
import { remarkOfRefused } from './remarks.js'
import type { TableShape } from './table-delimiter.js'
import { cellsOf, rowsOf } from './table-sample.js'

export function isBlank(cell: string): boolean {
  return cell.trim() === ''
}

/** Says what a row is if it cannot be the header. */
export function whyNoHeader(cells: readonly string[], columns: number): string | undefined {
  const remark = remarkOfRefused(cells[0]!)
  const isTitle = cells.slice(1).every(isBlank) && (cells.length < columns || columns > 2)
  if (isTitle) return remark ?? 'a title'
  // A header may begin like a comment: `# id,name`.
  return remark === 'a comment' && cells.length === columns ? undefined : remark
}

/** The cell that tells a remark. In TSV, a tab that indents a comment makes an empty cell. */
export function leadingCellOf(cells: readonly string[], delimiter: string): string {
  return (isBlank(delimiter) ? cells.find((cell) => !isBlank(cell)) : undefined) ?? cells[0]!
}

/** Whether a space follows each delimiter of the header, as in `name, city`. */
export function isSpaced(sample: string, { delimiter, columns }: TableShape): boolean {
  if (delimiter === ' ') return false
  const header = rowsOf(sample, [delimiter], true).find((row) => {
    const cells = cellsOf(row)
    return !cells.every(isBlank) && whyNoHeader(cells, columns) === undefined
  })
  if (header === undefined || header.width === 1) return false
  return header.cuts.every((at) => header.text[at + 1] === ' ')
}
