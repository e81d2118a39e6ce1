/** Recognises a row below the header that describes the columns too. */
import { isBlank } from './table-sample.js'

type Cells = readonly string[]

/** Other words above numbers may be values, such as `N/A`, `unlimited`, the size `M` or the grade `C`. */
const labelForms = [
  /^(\[\D.*\]|[°º].*|[%‰$€£¥]|deg(rees?)?([ _].+|[CFT])?)$/i,
  /^\(?([kmµμ]g|[kcmµμn]m|[mµμn]s|m[lLAV]|[kM]?Wh|[kM]W|[hkM]?Pa|m?bar|[kMG]?Hz|[kKMG]i?B)\)?$/,
  /^\(?(ft|lbs?|mph|psi|pp[mb]|rpm|dBm?|sec|seconds|percent|UTC|USD|EUR|GBP|CHF)\)?$/,
  /^\(?([kcmµμ]?[mgW]|[lL])\/([shdlL]|m[23²³]|kg)\)?$/,
  // The header of a table below details of the same width.
  /^(date|time|timestamp|day|amount|price|\p{L}*datum|(buchungs)?tag|zeit|betrag)$/iu,
]

/**
 * Whether the first of these rows has no number, but a unit or a name above numbers or dates.
 * A single such word counts only if the other cells are empty.
 */
export function beginsWithLabels([first = [], ...below]: readonly Cells[]): boolean {
  const words = first.filter(
    (cell, column) => !isBlank(cell) && below.every((cells) => isNumber(cells[column])),
  )
  if (below.length === 0 || first.some(isNumber) || !words.some(isLabel)) return false
  const gaps = first.filter(isBlank).length
  return new Set(words).size > 1 || (gaps > 0 && gaps + words.length === first.length)
}

/** sqlcmd writes a dash below each character of a name. One or two dashes may stand for a missing value. */
export function isUnderline(cells: Cells, header: Cells): boolean {
  return (
    cells.some((cell) => cell.length > 2) &&
    header.every((name, column) => cells[column] === '-'.repeat(name.length))
  )
}

function isLabel(cell: string): boolean {
  return labelForms.some((form) => form.test(cell.trim()))
}

function isNumber(cell = ''): boolean {
  return /^\s*[-+]?\.?\d[\d.,:/ TZEe+-]*$/.test(cell)
}
