/** Detects the delimiter of a table from its first rows. */

/** The delimiter and the number of columns of a table. */
export interface TableShape {
  readonly delimiter: string
  readonly columns: number
}

/** Whether a space follows each delimiter of the header, as in `name, city`. */
export function isSpaced(sample: string, { delimiter, columns }: TableShape): boolean {
  if (delimiter === ' ' || columns === 1) return false
  const header = sample.split(/\r\n?|\n/).find((line) => line.split(delimiter).length === columns)
  return (
    header
      ?.split(delimiter)
      .slice(1)
      .every((name) => name.startsWith(' ')) ?? false
  )
}

const delimiters = [',', ';', '\t', '|']
const footerLines = [0, 1, 2, 3, 4, 5]

interface Fit extends TableShape {
  /** The number of rows above the header. */
  readonly irregular: number
  /** The number of the other rows, with the header. */
  readonly rows: number
}

/**
 * Detects the shape of a table. Ignores the last row of the sample if it may be incomplete. Returns
 * undefined if no delimiter or several delimiters fit equally well.
 */
export function shapeOfTable(sample: string, isWhole: boolean): TableShape | undefined {
  const widths = delimiters.map((delimiter) => widthsOf(sample, delimiter, isWhole))
  const fitting = (footer: number): Fit[] =>
    widths
      .map((all, at) => ({
        delimiter: delimiters[at]!,
        ...regularPart(all.slice(0, Math.max(all.length - footer, 0))),
      }))
      .filter(({ columns }) => columns > 1)
  // The last lines may be a footer. The reader of the rows then names the line that does not fit.
  const hasRows = (fits: Fit[]): boolean => fits.some(({ rows }) => rows > 1)
  const found = footerLines.map(fitting).find(hasRows) ?? fitting(0)
  if (found.length === 0) {
    const isOneColumn = delimiters.every((delimiter) => !sample.includes(delimiter))
    return isOneColumn ? { delimiter: ',', columns: 1 } : undefined
  }
  // Prefers the delimiter with the fewest irregular rows. A title above the header has fewer
  // columns, and so has the header if a comma in values such as 1,50 is taken for the delimiter.
  const fewest = Math.min(...found.map(({ irregular }) => irregular))
  const [best, other] = found.filter(({ irregular }) => irregular === fewest)
  return other === undefined ? best : undefined
}

/**
 * Whether all lines have as many columns as the first one, and the first one seems to have column
 * names.
 */
export function looksLikeTable(start: Uint8Array): boolean {
  const sample = String(start.subarray(0, 4096))
  const shape = shapeOfTable(sample, false)
  if (shape === undefined || shape.columns === 1) return false
  const header = sample.trimStart().split(/\r?\n/, 1)[0]!.split(shape.delimiter)
  return (
    header.length === shape.columns &&
    header.every((name) => /^"?[\p{L}_][\p{L}\p{N} _.-]*"?$/u.test(name))
  )
}

/** Returns the number of columns in the widest row. */
export function columnsOfTable(sample: string, delimiter: string, isWhole: boolean): number {
  return Math.max(1, ...widthsOf(sample, delimiter, isWhole))
}

/**
 * Returns the number of columns that all rows from some row on have, and the number of rows before
 * them.
 */
function regularPart(widths: readonly number[]): Omit<Fit, 'delimiter'> {
  const columns = widths.at(-1) ?? 1
  const irregular = widths.findLastIndex((width) => width !== columns) + 1
  // There are only a few rows above a header.
  const isRegular = widths.slice(0, irregular).every((width) => width < columns) && irregular <= 5
  return { columns: isRegular ? columns : 1, irregular, rows: widths.length - irregular }
}

/** Returns the number of columns of each row that is not empty. */
function widthsOf(sample: string, delimiter: string, isWhole: boolean): number[] {
  const widths: number[] = []
  let columns = 1
  let isQuoted = false
  let isEmptyRow = true
  let isEmptyValue = true
  let previous = ''
  const endRow = (): void => {
    if (!isEmptyRow) widths.push(columns)
    columns = 1
    isEmptyRow = true
    isEmptyValue = true
  }
  for (const character of sample) {
    // A quotation mark belongs to the value, unless the value begins with one.
    if (character === '"') isQuoted = !isQuoted && (isEmptyValue || previous === '"')
    previous = character
    if (!isQuoted && (character === '\n' || character === '\r')) {
      endRow()
      continue
    }
    if (character !== ' ') {
      isEmptyRow = false
      isEmptyValue = false
    }
    if (!isQuoted && character === delimiter) {
      columns++
      isEmptyValue = true
    }
  }
  if (isWhole) endRow()
  return widths
}
