/**
 * Lets options such as `Labels_1` and `Labels_2` work on tables that have fewer such columns. Jira writes as many as the
 * issues of each export need, so the files of one import differ.
 */
import type { JsonObject } from './json-fields.js'

interface NumberedColumn {
  readonly name: string
  /** The name in the header. */
  readonly stem: string
  readonly isFirst: boolean
  /** The columns with which the option's path may begin. If a table has one, the path means that column. */
  readonly pathPrefixes: readonly string[]
}

export class NumberedColumns {
  readonly #columns: readonly NumberedColumn[]

  /** `paths` are the fields that options name. */
  constructor(paths: readonly string[]) {
    const all = paths.flatMap((path) => {
      const [, name, stem, number] = /^((.+?)_([1-9]\d*))(?:\.|$)/.exec(path) ?? []
      if (name === undefined) return []
      const pathPrefixes = path.split('.').map((_, at, parts) => parts.slice(0, at + 1).join('.'))
      return [{ name, stem: stem!, isFirst: number === '1', pathPrefixes }]
    })
    // Without `Labels_1`, nothing shows that the user expects repeats, so a missing `Labels_2` stays an error.
    this.#columns = all.filter(({ stem }) => all.some((one) => one.isFirst && one.stem === stem))
  }

  /** Returns a row in which a single column also has the number 1, and the missing repeats are empty. */
  completed(row: JsonObject): JsonObject {
    if (this.#columns.length === 0) return row
    const { value, repeatedColumns } = row
    const has = (name: string): boolean => Object.hasOwn(value, name)
    const missing = this.#columns.filter(
      ({ stem, pathPrefixes }) =>
        !pathPrefixes.some(has) &&
        (has(stem) ? !has(`${stem}_1`) : repeatedColumns?.hasPlainNumbers(stem)),
    )
    if (missing.length === 0) return row
    const cells = missing.map(({ name, stem, isFirst }) => [name, isFirst ? value[stem] : ''])
    const all: JsonObject['value'] = { ...value, ...Object.fromEntries(cells) }
    return { value: all, text: JSON.stringify(all), repeatedColumns }
  }
}
