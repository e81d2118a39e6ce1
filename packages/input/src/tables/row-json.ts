/** Turns the cells of a row into a JSON object that maps column names to text. */
import type { InputRecord } from '../records/input-record.js'

export class RowJson {
  readonly names: readonly string[]
  readonly columns: number
  /** The column names as JSON, each with a colon. Undefined for a column without a name. */
  readonly #starts: readonly (string | undefined)[]
  /** The names of the first columns, if the header has none for them. */
  readonly #indexNames: readonly string[]
  /** The column names, if the caller reads fields, and if each name is a key as it is. */
  readonly #keys: readonly string[] | undefined
  readonly #onIndex: (column: number, name: string) => void

  /** `onIndex` is called for each value that gets one of `indexNames`. */
  constructor(
    names: readonly string[],
    indexNames: readonly string[],
    needsValue: boolean,
    onIndex: (column: number, name: string) => void,
  ) {
    this.names = names
    this.columns = names.length
    this.#starts = names.map((name) => (name === '' ? undefined : `${JSON.stringify(name)}:`))
    this.#indexNames = indexNames.map((name) => JSON.stringify(name))
    const hasPlainKeys = !names.includes('') && !names.includes('__proto__')
    this.#keys = needsValue && hasPlainKeys ? names : undefined
    this.#onIndex = onIndex
  }

  /** Returns the index of the column instead, if one without a name has a value. Each row comes here, so the loop makes no arrays. */
  textOf(cells: readonly string[]): string | number {
    let members = ''
    for (let column = 0; column < Math.max(cells.length, this.columns); column++) {
      let start = this.#starts[column]
      const value = cells[column] ?? ''
      if (start === undefined) {
        if (value.trim() === '') continue
        const name = this.#indexNames[column]
        if (name === undefined) return column
        this.#onIndex(column, name)
        start = `${name}:`
      }
      members += `${members && ','}${start}${jsonOfText(value)}`
    }
    return `{${members}}`
  }

  parsedOf(cells: readonly string[], text: string): InputRecord['json'] {
    const keys = this.#keys
    if (keys === undefined) return undefined
    const value: Record<string, string> = {}
    for (let column = 0; column < keys.length; column++) value[keys[column]!] = cells[column] ?? ''
    return { text, value }
  }
}

/** Most cells need no escapes, and the test for those is faster than `JSON.stringify`. */
function jsonOfText(text: string): string {
  return /[^ !#-[\]-\ud7ff]/.test(text) ? JSON.stringify(text) : `"${text}"`
}
