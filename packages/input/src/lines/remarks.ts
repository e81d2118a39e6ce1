/** Recognises "remarks": the comments and Markdown fences that people and chat programs put around data. */
import { InputError } from '../input-error.js'
import { shellWord } from '../shell-word.js'

export type Remark = 'a Markdown fence' | 'a comment'

/** Logs underline and separate their lines with longer rows of tildes. */
const fence = /^\s*(```|~{3,4}\s*([\w+-]+\s*)?$)/
const clearComment = /^\s*((#+|\/\/+|--)(\s+\S|\[?\{")|(#+|\/\/+)\s*$|\/\*+(\s|$)|<!--)/
const possibleComment = /^\s*(#|\/\/|\/\*|--)/

/** `#` and `--` need white space on one side, because lines of logs begin with `[#|` or `[####`. */
const quoteOrComment = /\\.|"|\/[/*]|<!--|\s(#|--)|(?<![#-])(#+|--+)\s(?=\S)/g

/** Comments that may have several lines. A pattern for files, such as `/*.log`, opens none. */
const blockEnds = [
  [/^\/\*[^./]/, '*/'],
  [/^<!--/, '-->'],
] as const

/** The beginnings of remarks, by their first byte. Between the values of JSON, that byte tells a remark. */
export const remarkStarts: ReadonlyMap<number, string> = new Map(
  ['```', '~~~', '#', '//', '--', '<!--'].map((start) => [start.charCodeAt(0), start]),
)

/** The bytes with which a remark begins: ` ~ # / - < */
const firstBytes = new Set(Buffer.from('`~#/-<'))

/** For a line that may also be data, such as `#ff0000`. */
export function remarkOf(line: string): Remark | undefined {
  if (fence.test(line)) return 'a Markdown fence'
  return clearComment.test(line) ? 'a comment' : undefined
}

/** As `remarkOf`, but a line such as `#ff0000` counts as a comment. */
export function possibleRemarkOf(line: string): Remark | undefined {
  return remarkOf(line) ?? (possibleComment.test(line) ? 'a comment' : undefined)
}

/** Whether a line may be a remark. This is fast for all other lines. */
export function beginsLikeRemark(line: Uint8Array): boolean {
  return firstBytes.has(line.find((byte) => byte > 0x20) ?? 0)
}

/** Returns the part of a line of JSON before a comment, such as `{ ` for `{ // orders`. */
export function beforeComment(line: string): string {
  let inString = false
  for (const { 0: token, index } of line.matchAll(quoteOrComment)) {
    if (token === '"') inString = !inString
    else if (!inString && !token.startsWith('\\')) return line.slice(0, index)
  }
  return line
}

/** The remarks and empty lines at the beginning of a text that is still arriving. */
export class LeadingRemarks {
  bytes = 0
  /** How many of them may also be data, such as `#ff0000`. */
  doubtful = 0

  /** Goes on in a text that has grown. Returns true if something else follows the remarks. */
  skip(start: Uint8Array): boolean {
    const text = Buffer.from(start.buffer, start.byteOffset, start.length)
    for (;;) {
      const rest = text.subarray(this.bytes)
      const first = rest.findIndex((byte) => byte !== 0x20 && byte !== 0x09 && byte !== 0x0d)
      if (first === -1) return false
      if (rest[first] !== 0x0a && !firstBytes.has(rest[first]!)) return true
      const blockEnd = blockEnds.find(([begin]) =>
        begin.test(rest.toString('latin1', first, first + 4)),
      )
      const last = blockEnd === undefined ? first : rest.indexOf(blockEnd[1], first)
      const end = last === -1 ? -1 : rest.indexOf(0x0a, last)
      if (end === -1) return false
      const line = rest.toString('utf8', first, end)
      if (blockEnd === undefined && line !== '' && remarkOf(line) === undefined) {
        if (possibleRemarkOf(line) === undefined) return true
        this.doubtful++
      }
      this.bytes += end + 1
    }
  }
}

/** For a line that cannot be data. */
export function remarkOfRefused(line: string): Remark | undefined {
  return /^\s*(```|~~~)/.test(line) ? 'a Markdown fence' : possibleRemarkOf(line)
}

/** Returns the value of --comment that leaves out a remark, unless the remark may continue in the next line. */
export function commentPrefixOf(line: string): string | undefined {
  return /^[ \t]*(#|\/\/|--|```|~~~|\/\*(?=.*\*\/\s*$)|<!--(?=.*-->\s*$))/.exec(line)?.[1]
}

/** Returns a sentence about --comment with a full stop before it, or nothing. */
export function commentAdvice(prefix: string | undefined): string {
  if (prefix === undefined) return ''
  return `. To leave out each line that begins with ${prefix}, pass --comment ${shellWord(prefix)}`
}

/** Throws if a line that cannot be data is a remark. `expected` is what should be there. */
export function refuseRemark(
  line: string,
  place: string,
  expected: string,
  moreAdvice = commentAdvice(commentPrefixOf(line)),
): void {
  const remark = remarkOfRefused(line)
  if (remark === undefined) return
  throw new InputError(`${place} is ${remark}, not ${expected}`, {
    advice: `Remove such remarks from the input, but keep any data on their lines${moreAdvice}`,
  })
}
