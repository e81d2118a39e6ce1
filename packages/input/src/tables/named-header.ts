/** Finds the header of a table by a column that an option names, whatever the lines above it look like. */
import { remarkOfRefused } from '../lines/remarks.js'
import { hasSeveralValues } from './table-header.js'
import { type SampleSyntax, isBlank, rowsOf } from './table-sample.js'

/** Below this line, the name is more likely wrong. */
const preambleLinesMax = 200

export interface NamedColumn {
  /** The value of the option. */
  readonly path: string
  /** True for times and numbers. */
  readonly hasDigits: boolean
}

/** What precedes a header. */
export interface Preamble {
  readonly lines: number
  readonly bytes: number
  /** False until a row has followed, because a line such as `Date;3 May 2024` may be a detail above the table. */
  readonly isCertain: boolean
}

/** A line that has the name. */
interface Candidate extends Preamble {
  readonly delimiter: string
  readonly width: number
  readonly column: number
}

const none: Preamble = { lines: 0, bytes: 0, isCertain: true }

/** The header is the last line with the name before a row that fits it. Returns undefined if no line has the name yet. */
export function preambleOf(
  text: string,
  { path, hasDigits }: NamedColumn,
  delimiters: readonly string[],
  { literalQuotes, allowShortRows }: SampleSyntax & { allowShortRows?: boolean | undefined },
): Preamble | undefined {
  const names = namesFor(path)
  let lines = 0
  let found: Candidate | undefined
  for (const { 0: line, index } of text.matchAll(/(?<![^\r\n])[^\r\n]*(?:\r{0,2}\n|\r)/g)) {
    // A line with an open quotation mark has no cells.
    const cellsBy = (delimiter: string): readonly string[] | undefined =>
      rowsOf(line, [delimiter], { literalQuotes })[0]?.record
    if (found !== undefined && !isBlank(line)) {
      const cells = cellsBy(found.delimiter)
      if (cells === undefined) return { ...found, isCertain: true }
      const cell = cells[found.column]?.trim() ?? ''
      const hasWidth =
        (allowShortRows || cells.length >= found.width) && cells.slice(found.width).every(isBlank)
      if (hasWidth && !cells.every(isBlank) && (!hasDigits || /\d/.test(cell || line)))
        return { ...found, isCertain: true }
    }
    // An empty name shows no header below other lines.
    const sought = lines === 0 ? names : names.filter((name) => name !== '')
    for (const delimiter of sought.some((name) => line.includes(name)) ? delimiters : []) {
      const cells = cellsBy(delimiter)
      if (cells === undefined && lines === 0) return none
      const column = cells?.findIndex((cell) => sought.includes(cell.trim())) ?? -1
      if (cells === undefined || column === -1) continue
      // The general rules decide about a single column, a comment, and a header of several lines.
      const isPlain =
        hasSeveralValues(cells) &&
        remarkOfRefused(line) === undefined &&
        !cells.some((cell) => cell.includes('"'))
      if (!isPlain) return none
      const bytes = Buffer.byteLength(text.slice(0, index))
      found = { lines, bytes, isCertain: false, delimiter, width: cells.length, column }
      break
    }
    if (++lines > preambleLinesMax) return { ...(found ?? none), isCertain: true }
  }
  return found
}

/** What a header may have for an option: the beginning of a path or of a list, a name without its number, or no name. */
function namesFor(path: string): string[] {
  const starts = Array.from(path.matchAll(/(?<=.)[.,]|$/g), ({ index }) =>
    path.slice(0, index).trim(),
  )
  return starts.flatMap((name) => [name, name.replace(/^(index|level_\d+)$|_\d+$/, '')])
}
