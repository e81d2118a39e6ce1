/** Recognises the row with which a spreadsheet or a report sums up its table. */

const label =
  /^\s*"?((grand|sub)[ -]?)?(totals?|totale|totaal|totalt|sum|summe|summa|suma|soma|somme|gesamt\p{L}*|insgesamt|razem|итого|всего|合计|合計|总计|Σ|∑)(?![\p{L}\p{N}_@.-])/iu

const amount = /^[^\p{L}]*\d[^\p{L}]*$/u

/** A few rows may follow the totals, such as a tax. With more such rows than this, they are data. */
const lastRowsMax = 3

/** Whether a line begins with a word such as "Total". */
export function hasTotalsLabel(line: string): boolean {
  return label.test(line.replace(/^[\s,;|]+/, ''))
}

export class TotalsRow {
  #rows = 0
  #found = 0
  #last: { row: number; place: string } | undefined

  /** The place of the row of totals, if the rows so far end with one. */
  get place(): string | undefined {
    const last = this.#last
    if (last === undefined || last.row === 1 || this.#found > lastRowsMax) return undefined
    return this.#rows - last.row < lastRowsMax ? last.place : undefined
  }

  take(cells: readonly string[], place: string): void {
    this.#rows++
    if (!isTotals(cells)) return
    this.#found++
    this.#last = { row: this.#rows, place }
  }
}

/** Such a row has a label and an amount, or only amounts behind an empty cell. */
function isTotals(cells: readonly string[]): boolean {
  const first = cells.findIndex((cell) => cell.trim() !== '')
  if (label.test(cells[first]!)) return cells.some((cell) => /\d/.test(cell))
  return first > 0 && cells.every((cell) => cell.trim() === '' || amount.test(cell))
}
