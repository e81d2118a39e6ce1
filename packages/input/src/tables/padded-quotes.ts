/**
 * Some programs write white space beside a quoted value, as in `"-27.90"<tab>`. csv-parse then keeps the quotation marks,
 * unless it trims all values. So this module moves that white space between the marks, which keeps the offset of each row.
 */

interface Syntax {
  readonly delimiter: string | string[]
  readonly lineEnd: '\r' | '\n'
  readonly isSpaced: boolean
}

export function withPaddingInside(text: Buffer, { delimiter, lineEnd, isSpaced }: Syntax): Buffer {
  const delimiters = [delimiter].flat()
  const anyOf = (texts: readonly string[]): string =>
    `(?:${texts.map((one) => RegExp.escape(Buffer.from(one).toString('latin1'))).join('|')})`
  const space = anyOf([' ', '\t', '\u00a0'].filter((one) => !delimiters.includes(one)))
  const border = anyOf([...delimiters, lineEnd, '\n'])
  const [start, end] = [`(?<=^|${border})`, `(?=${border}|\r\r?\n|$)`]
  // As Latin-1, each byte is one character.
  const bytes = text.toString('latin1')
  if (!new RegExp(`"${space}+${end}|${start}${space}+"`).test(bytes)) return text
  // Each value that the parser takes for quoted must match, also an open one, so that nothing within it changes.
  const quoted = `(${isSpaced ? `(?:${space}|\r)*` : ''})"([^"]*(?:""[^"]*)*)(?:"(?:(${space}*)${end})?)?`
  const indented = `(${space}+)"([^"\r\n]*(?:""[^"\r\n]*)*)"(${space}*)${end}`
  const moved = bytes.replaceAll(
    new RegExp(`${start}(?:${quoted}|${indented})`, 'g'),
    (all: string, trimmed?: string, value?: string, after?: string, ...padded: string[]) => {
      if (value === undefined) return `"${padded.slice(0, 3).join('')}"`
      return after ? `${trimmed}"${value}${after}"` : all
    },
  )
  return Buffer.from(moved, 'latin1')
}
