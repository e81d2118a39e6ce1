/** Recognises the row with which a spreadsheet or a report sums up its table. */

const word = String.raw`((grand|sub|zwischen|end)[ -]?)?(totals?|totale|totaal|totalt|sum|summe|summa|suma|soma|somme|gesamt\p{L}*|insgesamt|razem|итого|всего|合计|合計|总计|Σ|∑)`

/** Markdown puts `**` or `__` around a bold word. */
const label = new RegExp(String.raw`^\s*"?[*_]*${word}_*(?![\p{L}\p{N}_@.-])`, 'iu')
const innerLabel = new RegExp(String.raw`(?<!\p{L})${word}(?!\p{L})`, 'iu')

const amount = /^[^\p{L}]*\d[^\p{L}]*$/u
const currency = /\b(EUR|USD|GBP|CHF|JPY|CNY|CAD|AUD|INR|BRL|PLN|CZK|SEK|NOK|DKK|kr|Fr)\b|zł|Kč/

/** A few rows may follow the totals, such as a tax. */
const lastRowsMax = 3

/** Whether a line begins with a word such as "Total". */
export function hasTotalsLabel(line: string): boolean {
  return label.test(line.replace(/^[\s,;|]+/, ''))
}

interface Row {
  readonly cells: readonly string[]
  readonly place: string
}

export class TotalsRow {
  readonly #last: Row[] = []
  /** The sums of the columns, without the last rows. */
  readonly #sums: number[] = []
  #rows = 0
  /** With more such rows than `lastRowsMax`, they are data. */
  #bareRows = 0

  /** The places of the totals among the last rows so far. */
  get places(): string[] {
    const sums = [...this.#sums]
    const places: string[] = []
    for (const [at, { cells, place }] of this.#last.entries()) {
      const isFirst = this.#rows === this.#last.length && at === 0
      const isRare = !isFirst && this.#bareRows <= lastRowsMax
      if (isLabelled(cells) || (isRare && isBare(cells)) || hasSum(cells, sums)) places.push(place)
      else add(sums, cells)
    }
    return places
  }

  take(cells: readonly string[], place: string): void {
    this.#rows++
    if (isBare(cells)) this.#bareRows++
    if (this.#last.push({ cells, place }) > lastRowsMax) add(this.#sums, this.#last.shift()!.cells)
  }
}

function isLabelled(cells: readonly string[]): boolean {
  const first = cells.find((cell) => cell.trim() !== '')!
  return label.test(first) && cells.some((cell) => /\d/.test(cell))
}

/** Whether a row has only amounts behind an empty cell. */
function isBare(cells: readonly string[]): boolean {
  if (cells[0]!.trim() !== '') return false
  return cells.every((cell) => cell.trim() === '' || amount.test(cell.replace(currency, '')))
}

/** In another place, the word may be a name. So a later cell must have the sum of its column. */
function hasSum(cells: readonly string[], sums: readonly number[]): boolean {
  const labelAt = cells.findIndex((cell) => innerLabel.test(cell))
  if (labelAt === -1) return false
  return sums.some(
    (sum, at) => at > labelAt && sum !== 0 && Math.abs(sum - numberOf(cells[at] ?? '')) < 0.005,
  )
}

function add(sums: number[], cells: readonly string[]): void {
  for (const [at, cell] of cells.entries()) {
    // A column with text has no sum, so its further cells need no work.
    if (!Number.isNaN(sums[at])) sums[at] = (sums[at] ?? 0) + numberOf(cell)
  }
}

/** Reads `1.200,50 €` and `$1,200.50`. An empty cell is 0, and text is NaN. */
function numberOf(cell: string): number {
  const plain = Number(cell)
  if (!Number.isNaN(plain)) return plain
  const digits = cell.replace(currency, '').replaceAll(/[\s\p{Sc}'*]/gu, '')
  return Number(digits.replaceAll(/[.,](?=\d{3})/g, '').replace(',', '.'))
}
