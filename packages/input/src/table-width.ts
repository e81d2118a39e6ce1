/** Finds a row with too many columns before the parser does, which takes seconds and much memory for millions. */

/** A spreadsheet has at most 16,384 columns, and a table in PostgreSQL 1,600. */
export const columnsMax = 100_000

const quote = 0x22
const space = 0x20

/** Returns where the first row with too many columns begins. The text must begin with a row. */
export function wideRowIn(text: Buffer, delimiter: string, lineEnd: string): number | undefined {
  if (text.length < columnsMax) return undefined
  const [cut, end] = [Buffer.from(delimiter), lineEnd.charCodeAt(0)]
  let rowStart = 0
  let columns = 1
  let isQuoted = false
  /** True at the start of a value, and after a closing quotation mark, which may be the first of two. */
  let mayQuote = true
  for (let at = 0; at < text.length; at++) {
    const byte = text[at]!
    if (isQuoted) isQuoted = byte !== quote
    else if (byte === quote) isQuoted = mayQuote
    else if (byte === end || byte === 0x0a) {
      rowStart = at + 1
      columns = 1
      mayQuote = true
    } else if (byte === cut[0] && cut.every((part, offset) => part === text[at + offset])) {
      if (++columns > columnsMax) return rowStart
      at += cut.length - 1
      mayQuote = true
    } else if (byte !== space) mayQuote = false
  }
  return undefined
}
