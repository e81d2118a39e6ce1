/**
 * Leaves out the lines that begin with a prefix of --comment. Each becomes an empty line, so that the others keep their
 * numbers. The text is handled as Latin-1, which keeps each byte as one character.
 */

/** How a table is written. A line within a quoted value is no comment. */
export interface QuotingSyntax {
  /** All characters that may be the delimiter. */
  readonly delimiters: readonly string[]
  readonly lineEnd: '\r' | '\n'
  /** Whether white space may precede the quotation mark that opens a value. */
  readonly isSpaced: boolean
  /** Leaves out only the comments above the first other line, for which the syntax need not be known. */
  readonly isOnlyLeading?: boolean
}

export async function* withoutComments(
  source: AsyncIterable<Uint8Array>,
  prefixes: readonly string[],
  table?: QuotingSyntax,
): AsyncGenerator<Uint8Array> {
  const filter = new CommentFilter(prefixes, table)
  for await (const chunk of source) {
    const kept = filter.push(chunk)
    if (kept.length > 0) yield kept
  }
  const rest = filter.end()
  if (rest.length > 0) yield rest
}

export class CommentFilter {
  readonly #prefixes: readonly string[]
  readonly #table: QuotingSyntax | undefined
  /** The characters that may precede a prefix. In a table, a delimiter ends an empty value instead. */
  readonly #indent: string
  readonly #lineEnd: RegExp
  #kind: 'unknown' | 'comment' | 'data' = 'unknown'
  /** The end of the last chunk, if it may be the beginning of a prefix. */
  #undecided = ''
  /** The current line of a table so far. */
  #line = ''
  #isQuoted = false
  #keepsAll = false

  constructor(prefixes: readonly string[], table?: QuotingSyntax) {
    this.#prefixes = prefixes.map(latin1Of)
    this.#table = table && { ...table, delimiters: table.delimiters.map(latin1Of) }
    this.#indent = table === undefined ? ' \t' : table.delimiters.includes(' ') ? '' : ' '
    this.#lineEnd = table?.lineEnd === '\r' ? /[\r\n]/g : /\n/g
  }

  /** Returns what remains of the next bytes. It holds back no data, however long a line is. */
  push(chunk: Uint8Array): Uint8Array {
    if (this.#keepsAll) return chunk
    const text = this.#undecided + latin1Of(chunk)
    this.#undecided = ''
    let kept = ''
    for (let at = 0; at < text.length;) {
      if (this.#kind === 'unknown') {
        let first = at
        while (first < text.length && this.#indent.includes(text[first]!)) first++
        kept += this.#keep(text.slice(at, first))
        at = first
        this.#kind = this.#kindAt(text, at)
        if (this.#kind === 'unknown') {
          this.#undecided = text.slice(at)
          break
        }
      }
      this.#lineEnd.lastIndex = at
      const end = this.#lineEnd.exec(text)?.index ?? text.length
      if (this.#kind === 'data' && end > at && this.#table?.isOnlyLeading) {
        this.#keepsAll = true
        kept += text.slice(at)
        break
      }
      if (this.#kind === 'data') kept += this.#keep(text.slice(at, end))
      if (end < text.length) {
        kept += text[end]
        this.#endLine()
      }
      at = end + 1
    }
    return Buffer.from(kept, 'latin1')
  }

  end(): Buffer {
    return Buffer.from(this.#undecided, 'latin1')
  }

  #kindAt(text: string, at: number): 'unknown' | 'comment' | 'data' {
    if (this.#prefixes.some((prefix) => text.startsWith(prefix, at))) return 'comment'
    const mayFollow = (prefix: string): boolean =>
      text.length - at < prefix.length && prefix.startsWith(text.slice(at))
    return this.#prefixes.some(mayFollow) ? 'unknown' : 'data'
  }

  #keep(part: string): string {
    if (this.#table !== undefined) this.#line += part
    return part
  }

  /** As in the parser of tables, a quotation mark opens only at the start of a value, and any single one closes it. */
  #endLine(): void {
    const line = this.#line
    for (let at = -1; (at = line.indexOf('"', at + 1)) !== -1;) {
      if (!this.#isQuoted) this.#isQuoted = beginsValue(line, at, this.#table!)
      else if (line[at + 1] === '"') at++
      else this.#isQuoted = false
    }
    this.#line = ''
    this.#kind = this.#isQuoted ? 'data' : 'unknown'
  }
}

function beginsValue(line: string, at: number, { delimiters, isSpaced }: QuotingSyntax): boolean {
  for (let start = at; ; start--) {
    if (start === 0 || delimiters.some((delimiter) => line.endsWith(delimiter, start))) return true
    if (!isSpaced || !' \t'.includes(line[start - 1]!)) return false
  }
}

function latin1Of(text: string | Uint8Array): string {
  return Buffer.from(text).toString('latin1')
}
