/** Formats events as CSV. */
import type { LogEvent } from '@goethe/core'
import type { TimeZone } from '@goethe/core/internal/arguments'
import { stringify } from 'csv-stringify/sync'
import { cellsOf, defaultFields } from './event-cells.js'
import { type PayloadForm, escapeControls } from './payload.js'

interface CsvStyle {
  fields?: readonly string[]
  delimiter?: string
  payload?: PayloadForm
  escapeFormulas: boolean
  timeZone?: TimeZone
}

/** Returns a function that formats rows. Its first result begins with the header, even without events. */
export function csvPrinter(
  { fields = defaultFields, delimiter = ',', payload = 'auto', escapeFormulas, timeZone }: CsvStyle,
  isTerminal: boolean,
): (events: readonly LogEvent[]) => string {
  const options = {
    delimiter,
    // A spreadsheet may split at each of these characters, and the rest of the cell could be a formula.
    quoted_match: /[,;\t\r\n]/,
    // Readers skip an empty line.
    ...(fields.length === 1 && { quoted_empty: true }),
  }
  const escape = (cell: string): string => {
    const text = escapeFormulas && needsMark(cell) ? `'${cell}` : cell
    return isTerminal ? escapeControls(text) : text
  }
  const header = [fields]
  const style = { form: payload, timeZone }
  return (events) => {
    const rows = [...header.splice(0), ...events.map((event) => cellsOf(event, fields, style))]
    return stringify(
      rows.map((cells) => cells.map(escape)),
      options,
    )
  }
}

/** A spreadsheet may drop leading space, and may accept the full-width forms of the signs. */
const formulaStart = /^[\s\u0000-\u001f]*[=+\-@＝＋－＠]/
const plainNumber = /^ *[+-][.,]?\d[\d.,]*(e[+-]?\d+)? *$/i
/** As a number, +12025550123 would lose its sign. Dots that separate no thousands also show a phone number. */
const phoneNumber = /^ *\+(\d{8,}|\d+\.(\d+\.)+(\d\d?|\d{4,})) *$/

/** The option `escape_formulas` of csv-stringify would also turn negative numbers into text. */
function needsMark(cell: string): boolean {
  return formulaStart.test(cell) && (!plainNumber.test(cell) || phoneNumber.test(cell))
}
