/**
 * Detects the delimiter of a table. It splits a sample with each candidate, and takes the one that first gives two rows
 * of the same width. A comma in values such as 1,50 also gives such a pair of rows. But with that comma as the
 * delimiter the header would be a title, so its pair comes later, and it loses.
 *
 * A title is a line above the header with a value only in its first cell. A remark is a comment or a Markdown fence.
 */
import { beginsWithLabels, isUnderline } from './label-row.js'
import { type TableWidth, hasSeveralValues, whyNoHeader } from './table-header.js'
import type { Row, RowSyntax } from './table-rows.js'
import {
  type SampleSyntax,
  completeRowsOf,
  dataRowsOf,
  delimiters,
  isBlank,
  isFilled,
  lineEndOf,
  rowsOf,
  titlesMax,
} from './table-sample.js'

export interface TableShape extends TableWidth, RowSyntax {
  /** How many lines precede a header whose table has another width than the rows above it. */
  readonly linesAboveTable?: number | undefined
  /** The row below the header, if it seems to describe the columns too. */
  readonly labels: Cells | undefined
}

interface ShapeOptions extends SampleSyntax {
  readonly hasNoTitles: boolean
  /** Whether spaces in the first row say that the values have some too. */
  readonly hasHeader: boolean
  readonly allowShortRows: boolean | undefined
}

type Cells = readonly string[]

/** The sample as one delimiter splits it. */
interface Reading {
  readonly shape: TableShape
  /** Without remarks and empty rows. */
  readonly data: readonly Cells[]
  /** Where the first row of several values is, or -1. */
  readonly firstAt: number
  /** Where the first row is that fits an earlier one of several values, if most rows do. */
  readonly pairAt: number | undefined
  /** How many more rows fit the width of the table than do not. */
  readonly score: number
  /** Whether the delimiter splits any row. */
  readonly splits: boolean
}

/** A footer has only a few lines. */
const footerLinesMax = 5

/** These rows below the header show which columns have numbers. */
const labelRowsMax = 4

/** Returns undefined if two delimiters fit equally well. */
export function shapeOfTable(
  sample: string,
  delimiter: string | undefined,
  options: ShapeOptions,
): TableShape | undefined {
  if (delimiter !== undefined) return readingOf(sample, delimiter, options).shape
  const readings = delimiters
    .filter((one) => one !== '\t' || !hasTabsAsPadding(sample))
    .map((one) => readingOf(sample, one, options))
  const [best, next] = readings
    .filter(({ firstAt }) => firstAt !== -1)
    .sort((one, other) => rankOf(one) - rankOf(other) || other.score - one.score)
  if (best === undefined) {
    // With a delimiter that splits a later line or a comment, the reader of the rows names that line.
    const splitting = readings.find(({ data }) => data.some((cells) => cells.length > 1))
    return (splitting ?? readings.find(({ splits }) => splits) ?? readings[0]!).shape
  }
  if (isSingleColumn(best)) return { ...best.shape, columns: 1, usedColumns: 1, isSpaced: false }
  const isTie = next !== undefined && rankOf(next) === rankOf(best) && next.score === best.score
  return isTie ? undefined : best.shape
}

/** Returns the delimiter of a text that has a line of plain names, if most lines below it have as many values. */
export function obviousDelimiterOf(start: Uint8Array): string | undefined {
  const sample = String(start.subarray(0, 4096)).trimStart()
  const header = sample.split(/\r?\n/, 1)[0]!
  return delimiters.find((delimiter) => {
    const names = header.split(delimiter)
    const isName = (name: string): boolean => /^"?[\p{L}_][\p{L}\p{N} _.-]*"?$/u.test(name)
    if (names.length === 1 || !names.every(isName)) return false
    const rows = completeRowsOf(sample, [delimiter]).filter(isFilled)
    return (
      scoreOf(
        rows.map(({ record }) => record),
        names,
      ) > 0
    )
  })
}

function readingOf(sample: string, delimiter: string, options: ShapeOptions): Reading {
  const { comment, literalQuotes, hasNoTitles, isSpaced = false } = options
  const all = rowsOf(sample, [delimiter], options)
  const rows = all.filter(isFilled)
  const dataRows = dataRowsOf(rows)
  const data = (dataRows.length > 0 ? dataRows : rows).map(({ record }) => record)
  const top = data.slice(0, titlesMax + 1)
  // A row's model is the earlier row of several values whose width it fits. The two are the pair.
  const modelOf = (cells: Cells, at: number): Cells | undefined =>
    top.slice(0, at).find((above) => hasSeveralValues(above) && fits(cells, above))
  const firstAt = top.findIndex(hasSeveralValues)
  const pairAt = data.findIndex((cells, at) => modelOf(cells, at) !== undefined)
  const first = data[Math.max(firstAt, 0)] ?? ['']
  // A spreadsheet gives its titles and empty rows the width of the header.
  const isPadded = all
    .slice(
      0,
      all.findIndex(({ record }) => record === first),
    )
    .some(({ record }) => record.length === first.length && !hasSeveralValues(record))
  const model = pairAt === -1 ? first : modelOf(data[pairAt]!, pairAt)!
  const columns = Math.max(first.length, model.length)
  const endsEmpty = rows.every(({ record }) => isBlank(record[columns - 1] ?? ''))
  const width = { columns, usedColumns: columns - Number(endsEmpty), hasNoTitles }
  const header = rows.find(({ record }) => whyNoHeader(record, width) === undefined)
  if (!isSpaced && options.hasHeader && header && hasSpaces(header, delimiter, options))
    return readingOf(sample, delimiter, { ...options, isSpaced: true })
  // A header that begins like a comment is not among the data. With spaces, it is more likely a sentence.
  const above = header === undefined || isSpaced || data.includes(header.record) ? 0 : 1
  const scoreBelow = (cells: Cells): number => scoreOf(data.slice(data.indexOf(cells) + 1), cells)
  const modelScore = above + scoreBelow(model)
  // Details such as `Account;Giro` above a table look like a small table of their own.
  const later = top.slice(pairAt + 1).find((cells) => {
    if (pairAt === -1 || hasNoTitles || !hasOnlyNames(cells)) return false
    if (options.allowShortRows && cells.length < model.length) return false
    if (!fits(cells, model)) return scoreBelow(cells) > Math.max(modelScore, 1)
    // A spreadsheet fills the details up with empty cells.
    const at = data.indexOf(cells)
    const isFull = (row: Cells): boolean => !isBlank(row.at(-1)!)
    return !data.slice(0, at).some(isFull) && data.slice(at, at + 3).filter(isFull).length === 3
  })
  const score = later === undefined ? modelScore : data.indexOf(later) + scoreBelow(later)
  const lineEnd = lineEndOf(all)
  const linesAboveTable =
    later &&
    all
      .slice(
        0,
        all.findIndex(({ record }) => record === later),
      )
      .map(({ raw }) => raw)
      .join('')
      .split(lineEnd).length - 1
  const labels = options.hasHeader && header ? labelsBelow(header, rows) : undefined
  const syntax = { delimiter, lineEnd, isSpaced, comment, literalQuotes }
  return {
    shape: { linesAboveTable, labels, ...syntax, ...width },
    data,
    firstAt,
    pairAt: pairAt === -1 || score <= -footerLinesMax ? undefined : isPadded ? firstAt : pairAt,
    score,
    splits: rows.some(({ record }) => record.length > 1),
  }
}

/** Whether the tabs only stand between quoted values and another delimiter, or at the ends of their lines. */
function hasTabsAsPadding(sample: string): boolean {
  const rest = sample.replaceAll(/(?<=")\t+(?=[,;|])|(?<=[,;|])\t+(?=")/g, '')
  return rest !== sample && !/[^\t\r\n]\t+[^\t\r\n]/.test(rest)
}

function labelsBelow(header: Row, rows: readonly Row[]): Cells | undefined {
  const start = rows.indexOf(header) + 1
  const below = rows.slice(start, start + labelRowsMax).map(({ record }) => record)
  const [first = []] = below
  return isUnderline(first, header.record) || beginsWithLabels(below) ? first : undefined
}

function hasOnlyNames(cells: Cells): boolean {
  return hasSeveralValues(cells) && cells.every((cell) => !/^\s*[-+]?\d/.test(cell))
}

function rankOf({ pairAt, firstAt }: Reading): number {
  // The lowest rank wins, and each reading with a pair comes before all without one.
  return pairAt ?? 2 ** 32 + firstAt
}

/** The values of one column would be titles above the first of them that contains a delimiter. */
function isSingleColumn({ data, firstAt, pairAt }: Reading): boolean {
  return (
    firstAt > 0 && pairAt === undefined && data[0]!.length === 1 && scoreOf(data, data[0]!) >= 0
  )
}

/** A row may end with a delimiter. */
function fits(cells: Cells, header: Cells): boolean {
  return cells.length >= header.length && cells.slice(header.length).every(isBlank)
}

function scoreOf(rows: readonly Cells[], header: Cells): number {
  return rows.reduce((score, cells) => score + (fits(cells, header) ? 1 : -1), 0)
}

/** Whether a space follows each delimiter, as in `name, city`. */
function hasSpaces({ raw }: Row, delimiter: string, { literalQuotes }: SampleSyntax): boolean {
  if (delimiter === ' ' || !raw.includes(`${delimiter} `)) return false
  const [plain, spaced] = [delimiter, `${delimiter} `].map((one) => {
    return rowsOf(raw, [one], { literalQuotes, isSpaced: true })[0]?.record.length ?? 1
  })
  return plain! > 1 && plain === spaced
}
