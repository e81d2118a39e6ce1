/** Recognises the row with which a spreadsheet or a report sums up its table. */

const stem = String.raw`(totals?|totales?|totaux|totaal|totalt|sum|summe|summa|suma|soma|somme|gesamt\p{L}*|insgesamt|razem|итого|всего|合计|合計|总计|Σ|∑)`
const word = `((grand|sub|zwischen|end|jahres|monats|tages)[ -]?)?${stem}`

/** The first or the last word of a cell. Signs around it do not count, as in `**Total:**`. */
const label = new RegExp(String.raw`^[^\p{L}]*?${word}(?!\p{L})|(?<!\p{L})${word}[^\p{L}]*$`, 'iu')

/** A unit may follow the label, as in `Order total (EUR)`. */
const unit = /\([^()]*\)\W*$/

/** A fast first test, because each cell gets it. */
const anyWord = new RegExp(stem, 'iu')

/** An amount has at most three letters in a row, as in `US$ 3`, `3 NZD` or `3h 20m`. */
const longWord = /\p{L}{4}/u

/** A date with a time of day, or UNIX time. Totals may have a day, but they happen at no moment. */
const moment = /\d(?:[-./]\d\d?[-./]| \p{L}{3,9} )\d{1,4},?[T ]\d\d?:\d\d|^1\d{9}(?:\d{3}){1,3}$/u
const day = /^\d{1,4}[-./]\d\d?[-./]\d{4}$|^\d{4}[-./]\d\d[-./]\d\d$/

/** In a full row, a cell with more words is a sentence, such as `total of 3 sectors remapped`. */
const labelWordsMax = 4

/** A few rows may follow the totals, such as a tax. */
const lastRowsMax = 3
/** So many rows show what is usual in a table. */
const countedRowsMax = 1000
/** A longer cell is a text. */
const labelLengthMax = 100

interface SignedRow {
  readonly signs: readonly string[]
  readonly place: string
}

export class TotalsRow {
  readonly #last: SignedRow[] = []
  /** The rows with signs that have left `#last` before it was known what is usual. */
  readonly #early: SignedRow[] = []
  /** The totals between `#early` and `#last`. */
  #laterCount = 0
  #firstLater: string | undefined
  /** How many of the counted rows have each sign. */
  readonly #counts = new Map<string, number>()
  #countedRows = 0

  /** The places of the totals among the last rows so far. */
  get places(): string[] {
    return this.#placesIn(this.#last)
  }

  /** Notes that name the totals among the last rows so far, and count the others. */
  summary(name: string, skipsBadRows = false): string[] {
    const unless = skipsBadRows ? ', unless they are left out as bad rows' : ''
    const early = this.#placesIn(this.#early)
    const first = early[0] ?? this.#firstLater
    const named = [...(first === undefined ? [] : [first]), ...this.places].map(
      (place) =>
        `${place} looks like a row of totals, but is read as an event like the other rows${skipsBadRows ? ', unless it is left out as a bad row' : ''}. --skip-footer COUNT leaves out the last lines`,
    )
    const count = early.length + this.#laterCount - 1
    if (count <= 0) return named
    return [
      ...named,
      `Further rows of ${name} that look like totals and are read as events${unless}: ${count}`,
    ]
  }

  isTotals(cells: readonly string[]): boolean {
    return this.#hasUnusual(signsOf(cells))
  }

  take(cells: readonly string[], place: string): void {
    const signs = signsOf(cells)
    if (this.#last.push({ signs, place }) > lastRowsMax) this.#keep(this.#last.shift()!)
    if (this.#countedRows === countedRowsMax) return
    this.#countedRows++
    for (const sign of signs) this.#counts.set(sign, (this.#counts.get(sign) ?? 0) + 1)
  }

  #keep(row: SignedRow): void {
    if (row.signs.length === 0) return
    if (this.#countedRows < countedRowsMax) this.#early.push(row)
    else if (this.#hasUnusual(row.signs)) {
      this.#laterCount++
      this.#firstLater ??= row.place
    }
  }

  #placesIn(rows: readonly SignedRow[]): string[] {
    return rows.filter(({ signs }) => this.#hasUnusual(signs)).map(({ place }) => place)
  }

  /** Whether most rows lack one of these signs. */
  #hasUnusual(signs: readonly string[]): boolean {
    const usual = Math.max(this.#countedRows / 2, 1)
    return signs.some((sign) => (this.#counts.get(sign) ?? 0) <= usual)
  }
}

/** Returns what a row has in common with totals: each label with its column, and bare amounts by their pattern. */
function signsOf(cells: readonly string[]): string[] {
  const signs = isBare(cells) ? [cells.map(kindOf).join()] : []
  cells.forEach((cell, column) => {
    const text = cell.trim()
    const isLabel =
      text.length <= labelLengthMax &&
      anyWord.test(text) &&
      (label.test(text) || label.test(text.replace(unit, '')))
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
