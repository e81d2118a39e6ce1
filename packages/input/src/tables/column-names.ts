/** Gives each column of a header a unique name. */
import { InputError } from '../input-error.js'
import { linesAdvice } from '../input-format.js'
import { RepeatedColumns } from '../records/repeated-columns.js'
import { skipAdvice } from './table-advice.js'

export interface ColumnNames {
  /** A column without a name has an empty one. */
  readonly names: readonly string[]
  readonly repeated: RepeatedColumns | undefined
}

/** Throws if the header seems to be a row. */
export function columnNamesOf(
  header: readonly string[],
  place: string,
  lastLine: number,
): ColumnNames {
  const names = header.map((name) => name.trim())
  if (names.some((name) => name.includes('\0'))) {
    throw new InputError(`${place}, the header, has zero bytes, as text in UTF-16 does`, {
      advice: `Pass --encoding utf-16le or --encoding utf-16be. ${linesAdvice}`,
    })
  }
  const value = names.find((name) => /^[-+]?[\d.,]*\d$/.test(name) && !/^(19|20)\d\d$/.test(name))
  if (value === undefined) return numbered(names, place)
  throw new InputError(`${place} must contain column names, but contains the value ${value}`, {
    advice:
      `If the table has no header, name its columns, as in --columns day,item,price. ${skipAdvice}. ` +
      `To replace this header, pass --skip-lines ${lastLine} and --columns with ${names.length} names. ` +
      linesAdvice,
  })
}

/** The number always tells which repeat a column is. If another column has that name, `_` precedes it. */
function numbered(written: readonly string[], place: string): ColumnNames {
  const taken = new Set(written)
  const freeName = (name: string, number: number): string => {
    let free = `${name}_${number}`
    while (taken.has(free)) free = `_${free}`
    taken.add(free)
    return free
  }
  const seen = new Set<string>()
  const choices = new Map<string, string[]>()
  const names = written.map((name) => {
    if (name === '' || !seen.has(name)) {
      seen.add(name)
      return name
    }
    const repeats = choices.getOrInsertComputed(name, () => [freeName(name, 1)])
    repeats.push(freeName(name, repeats.length + 1))
    return repeats.at(-1)!
  })
  return { names, repeated: choices.size === 0 ? undefined : new RepeatedColumns(choices, place) }
}
