/** The advice that several errors of a table share. */
import { shellWord } from '../shell-word.js'

export const skipAdvice = 'If other lines precede the header, pass --skip-lines COUNT'
export const delimiterAdvice = "Pass --delimiter ',' or ';' or tab"
export const footerAdvice = 'To leave out the last lines, pass --skip-footer COUNT'
export const quoteAdvice =
  'If the table never quotes its values, as in many logs, pass --literal-quotes'

/** A bare comma would look like a part of the sentence. */
export function delimiterOption(delimiter: string): string {
  return `--delimiter ${delimiter === '\t' ? 'tab' : delimiter === ',' ? "','" : shellWord(delimiter)}`
}
