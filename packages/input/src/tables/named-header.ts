/** Finds the header of a table by a column that an option names, whatever the lines above it look like. */
import { remarkOfRefused } from '../lines/remarks.js'
import { hasSeveralValues } from './table-header.js'
import { type SampleSyntax, rowsOf } from './table-sample.js'

/** Below this line, the name is more likely wrong. */
const preambleLinesMax = 200

/** What precedes a header. */
export interface Preamble {
  readonly lines: number
  readonly bytes: number
}

const none: Preamble = { lines: 0, bytes: 0 }

/** Returns undefined if further text may still have the header. */
export function preambleOf(
  text: string,
  column: string,
  delimiters: readonly string[],
  { literalQuotes }: SampleSyntax,
): Preamble | undefined {
  let lines = 0
  for (const { 0: line, index } of text.matchAll(/(?<![^\r\n])[^\r\n]*(?:\r{0,2}\n|\r)/g)) {
    const readings = line.includes(column)
      ? delimiters.map((one) => rowsOf(line, [one], { literalQuotes })[0]?.record ?? [])
      : []
    const cells = readings.find((row) => row.some((cell) => cell.trim() === column))
    // A line such as `Date;30.04.2025` is one of the details above the table.
    if (cells !== undefined && !cells.some(isValue)) {
      // The general rules decide about a single column, a comment, and a header of several lines.
      const isPlain =
        hasSeveralValues(cells) &&
        remarkOfRefused(line) === undefined &&
        !cells.some((cell) => cell.includes('"'))
      return isPlain ? { lines, bytes: Buffer.byteLength(text.slice(0, index)) } : none
    }
    if (++lines > preambleLinesMax) return none
  }
  return undefined
}

function isValue(cell: string): boolean {
  return /^\s*[-+]?\d[\d.,:/ -]*$/.test(cell) && !/^\s*(19|20)\d\d\s*$/.test(cell)
}
