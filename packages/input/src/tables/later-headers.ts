/** Recognises a header among the rows of a table, as `cat` leaves it between files, or a program when its columns change. */

const numberStart = /^\s*[-+]?\d/
const timeStart = /^\s*\d+([-/.]\d+[-/.]|:)\d/
/** Such as `1st` or `24h_volume`, but also `5kg`. */
const numberedWord = /^\s*\d+[ _-]?\p{L}[\p{L}_ ]*$/u

export class LaterHeaders {
  readonly #written: string
  readonly #header: readonly string[]
  readonly #names: ReadonlySet<string>
  /** The forms of the names that begin with a digit, such as years. */
  readonly #forms: ReadonlySet<string>
  /** The last row with a number or a date. */
  #numbers: readonly string[] = []
  readonly #isGiven: boolean
  #count = 0

  /** `isGiven` is true if the user has named the columns, because the table has no header. */
  constructor(header: readonly string[], isGiven: boolean) {
    this.#written = header.map(nameOf).join()
    this.#header = wordsOf(header)
    this.#names = new Set(this.#header.filter((name) => name !== ''))
    this.#forms = new Set(this.#header.filter((name) => numberStart.test(name)).map(formOf))
    this.#isGiven = isGiven
  }

  /** Takes each row, and returns undefined for data. */
  kindOf(cells: readonly string[]): 'same' | 'other' | undefined {
    this.#count++
    if (!this.#isHeader(cells)) {
      if (cells.some((cell) => numberStart.test(cell))) this.#numbers = cells
      return undefined
    }
    // In a table without numbers, a row may have the same words as the header.
    const isSame =
      this.#numbers.length > 0
        ? wordsOf(cells).join() === this.#header.join()
        : cells.map(nameOf).join() === this.#written && (!this.#isGiven || this.#count === 1)
    return isSame ? 'same' : this.#isGiven ? undefined : 'other'
  }

  /** A header has no numbers and no gaps, and either half of the names, or one of them in its own column and below a number. */
  #isHeader(cells: readonly string[]): boolean {
    if (cells.some((cell) => this.#isNumber(cell) && !numberedWord.test(cell))) return false
    const words = wordsOf(cells)
    if (words.some((word, at) => word === '' && this.#header[at] !== '')) return false
    const shared = new Set(words.filter((word) => this.#names.has(word)))
    const hasNumber = words.some((word) => this.#isNumber(word))
    const hasYear = !hasNumber && words.some((word) => numberStart.test(word))
    // Values may equal names that are years.
    const isNamed = (word: string): boolean => shared.has(word) && !numberStart.test(word)
    if (!hasNumber && shared.size >= Math.max(this.#names.size / 2, 2) && words.some(isNamed))
      return true
    return words.some((word, at) => {
      if (!isNamed(word) || word !== this.#header[at]) return false
      const above = this.#numbers[at] ?? ''
      // A single name may be a value, as `error` in the column `error`, but hardly an id or a time.
      const isClear = shared.size > 1 || at === 0 || timeStart.test(above)
      return hasYear || (isClear && this.#isNumber(above))
    })
  }

  #isNumber(cell = ''): boolean {
    return numberStart.test(cell) && !(this.#forms.size > 0 && this.#forms.has(formOf(cell.trim())))
  }
}

function formOf(name: string): string {
  return /^(19|20)\d\d$/.test(name)
    ? 'year'
    : name.replaceAll(/\d+/g, '0').replaceAll(/\p{L}+/gu, 'a')
}

function wordsOf(cells: readonly string[]): string[] {
  const words = cells.map((cell) => nameOf(cell).toLowerCase())
  while (words.at(-1) === '') words.pop()
  return words
}

/** Behind the byte order mark of a further file, a name keeps its quotation marks. */
function nameOf(cell: string): string {
  return (cell[0] === '\ufeff' ? cell.replaceAll('"', '') : cell).trim()
}
