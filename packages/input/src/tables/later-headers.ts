/** Recognises a header among the rows of a table, as `cat` leaves it between files, or a program when its columns change. */

const numberStart = /^\s*[-+]?\d/

export class LaterHeaders {
  readonly #header: readonly string[]
  readonly #names: ReadonlySet<string>
  readonly #hasNumberedName: boolean
  /** The last row with a number or a date. */
  #numbers: readonly string[] = []

  constructor(header: readonly string[]) {
    this.#header = wordsOf(header)
    this.#names = new Set(this.#header.filter((name) => name !== ''))
    this.#hasNumberedName = this.#header.some((name) => numberStart.test(name))
  }

  /**
   * Takes each row. A header has no numbers, and either half of the names, or one of them in its own column and below a
   * number. Returns undefined for any other row.
   */
  kindOf(cells: readonly string[]): 'same' | 'other' | undefined {
    if (cells.some((cell) => this.#isNumber(cell))) {
      this.#numbers = cells
      return undefined
    }
    const words = wordsOf(cells)
    const shared = new Set(words.filter((word) => this.#names.has(word)))
    const isHeader =
      shared.size >= Math.max(this.#names.size / 2, 2) ||
      words.some(
        (word, at) =>
          shared.has(word) && word === this.#header[at] && this.#isNumber(this.#numbers[at]),
      )
    if (!isHeader) return undefined
    const isSame =
      words.length === this.#header.length && words.every((word, at) => word === this.#header[at])
    return isSame ? 'same' : 'other'
  }

  /** A year may be a name. */
  #isNumber(cell = ''): boolean {
    return numberStart.test(cell) && !(this.#hasNumberedName && this.#names.has(wordOf(cell)))
  }
}

function wordsOf(cells: readonly string[]): string[] {
  const words = cells.map(wordOf)
  while (words.at(-1) === '') words.pop()
  return words
}

/** Behind the byte order mark of a further file, a name keeps its quotation marks. */
function wordOf(cell: string): string {
  return (cell[0] === '\ufeff' ? cell.replaceAll('"', '') : cell).trim().toLowerCase()
}
