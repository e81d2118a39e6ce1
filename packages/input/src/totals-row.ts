/** Recognises the row with which a spreadsheet or a report sums up its table. */

const word = String.raw`((grand|sub|zwischen|end)[ -]?)?(totals?|totale|totaal|totalt|sum|summe|summa|suma|soma|somme|gesamt\p{L}*|insgesamt|razem|итого|всего|合计|合計|总计|Σ|∑)`

/** The first or the last word of a cell. Signs around it do not count, as in `**Total:**`. */
const label = new RegExp(String.raw`^[^\p{L}]*?${word}(?!\p{L})|(?<!\p{L})${word}[^\p{L}]*$`, 'iu')

/** An amount has at most three letters in a row, as in `US$ 3`, `3 NZD` or `3h 20m`. */
const longWord = /\p{L}{4}/u

/** A few rows may follow the totals, such as a tax. */
const lastRowsMax = 3
/** So many rows show what is usual in a table. Further rows need no work. */
const countedRowsMax = 1000
/** A longer cell is a text. */
const labelLengthMax = 100

export class TotalsRow {
  readonly #last: { cells: readonly string[]; place: string }[] = []
  /** How many of the counted rows have each sign. */
  readonly #counts = new Map<string, number>()
  #countedRows = 0

  /** The places of the totals among the last rows so far. */
  get places(): string[] {
    return this.#last.filter(({ cells }) => this.isTotals(cells)).map(({ place }) => place)
  }

  /** Whether a row has a sign of totals that most rows do not have. */
  isTotals(cells: readonly string[]): boolean {
    const usual = Math.max(this.#countedRows / 2, 1)
    return signsOf(cells).some((sign) => (this.#counts.get(sign) ?? 0) <= usual)
  }

  take(cells: readonly string[], place: string): void {
    if (this.#last.push({ cells, place }) > lastRowsMax) this.#last.shift()
    if (this.#countedRows === countedRowsMax) return
    this.#countedRows++
    for (const sign of signsOf(cells)) this.#counts.set(sign, (this.#counts.get(sign) ?? 0) + 1)
  }
}

/** Returns what a row has in common with totals: each label with its column, and bare amounts by their pattern. */
function signsOf(cells: readonly string[]): string[] {
  const labels = cells.flatMap((cell, column) => {
    const text = cell.trim()
    return text.length <= labelLengthMax && label.test(text) ? `${column} ${text}` : []
  })
  return isBare(cells) ? [cells.map(kindOf).join(), ...labels] : labels
}

/** Whether a row has only amounts behind an empty cell. */
function isBare(cells: readonly string[]): boolean {
  if (cells[0]!.trim() !== '') return false
  const isShort = cells.every((cell) => cell.length <= labelLengthMax && !longWord.test(cell))
  return isShort && cells.some((cell) => kindOf(cell) === 'number')
}

function kindOf(cell: string): 'empty' | 'number' | 'text' {
  if (cell.trim() === '') return 'empty'
  return /\d/.test(cell) ? 'number' : 'text'
}
