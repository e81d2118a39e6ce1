/** Recognises the row with which a spreadsheet or a report sums up its table. */

const stem = String.raw`(totals?|totales?|totaux|totaal|totalt|sum|summe|summa|suma|soma|somme|gesamt\p{L}*|insgesamt|razem|итого|всего|合计|合計|总计|Σ|∑)`
const word = `((grand|sub|zwischen|end|jahres|monats|tages)[ -]?)?${stem}`

/** The first or the last word of a cell. Signs around it do not count, as in `**Total:**`. */
const label = new RegExp(String.raw`^[^\p{L}]*?${word}(?!\p{L})|(?<!\p{L})${word}[^\p{L}]*$`, 'iu')

/** A unit may follow the label, as in `Order total (EUR)`. */
const unit = /\([^()]*\)\W*$/

/** An amount has at most three letters in a row, as in `US$ 3`, `3 NZD` or `3h 20m`. */
const longWord = /\p{L}{4}/u

/** A date with a time of day, or UNIX time. Totals may have a day, but they happen at no moment. */
const moment = /\d(?:[-./]\d\d?[-./]| \p{L}{3,9} )\d{1,4},?[T ]\d\d?:\d\d|^1\d{9}(?:\d{3}){1,3}$/u
const day = /^\d{1,4}[-./]\d\d?[-./]\d{4}$|^\d{4}[-./]\d\d[-./]\d\d$/

/** In a full row, a cell with more words is a sentence, such as `total of 3 sectors remapped`. */
const labelWordsMax = 4

/** A few rows may follow the totals, such as a tax. */
const lastRowsMax = 3
/** So many of the first rows show what is usual in a table. */
const usualRowsMax = 100
/** A longer cell is a text. */
const labelLengthMax = 100

export class TotalsRow {
  readonly #last: { readonly cells: readonly string[]; readonly place: string }[] = []
  /** The signs of the first rows that have left `#last`. */
  readonly #first: string[][] = []

  /** The places of the totals among the last rows so far. */
  get places(): string[] {
    return this.#last.filter(({ cells }) => this.isTotals(cells)).map(({ place }) => place)
  }

  /** Whether a row has a sign of totals that most rows lack. */
  isTotals(row: readonly string[]): boolean {
    return signsOf(row).some((sign) => {
      const rows = [...this.#first, ...this.#last.map(({ cells }) => signsOf(cells))]
      return rows.filter((signs) => signs.includes(sign)).length <= Math.max(rows.length / 2, 1)
    })
  }

  take(cells: readonly string[], place: string): void {
    if (this.#last.push({ cells, place }) <= lastRowsMax) return
    const earlier = this.#last.shift()!
    if (this.#first.length < usualRowsMax) this.#first.push(signsOf(earlier.cells))
  }
}

/** Returns what a row has in common with totals: each label with its column, and bare amounts by their pattern. */
function signsOf(cells: readonly string[]): string[] {
  const signs = isBare(cells) ? [cells.map(kindOf).join()] : []
  cells.forEach((cell, column) => {
    const text = cell.trim()
    const isLabel =
      text.length <= labelLengthMax && (label.test(text) || label.test(text.replace(unit, '')))
    if (isLabel && !isOrdinaryText(text, cells)) signs.push(`${column} ${text}`)
  })
  return signs.length > 0 && cells.some(isMoment) ? [] : signs
}

/** In a row that fills all its cells, a label must be short, and stand beside an amount. */
function isOrdinaryText(text: string, cells: readonly string[]): boolean {
  if (cells.length === 1 || cells.some((cell) => kindOf(cell) === 'empty')) return false
  return text.replace(unit, '').trim().split(/\s+/).length > labelWordsMax || !cells.some(isAmount)
}

/** An amount may have a sign or a currency before its digits, but no name, as `node-1` has. */
function isAmount(cell: string): boolean {
  const text = cell.trim()
  return /^[^\p{L}\d]*(?:\p{L}{1,3}[^\p{L}\d-]*)?\d/u.test(text.slice(0, 20)) && !day.test(text)
}

function isMoment(cell: string): boolean {
  return cell.length <= labelLengthMax && moment.test(cell.trim())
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
