/**
 * Leaves out the lines that begin with a prefix of --comment. Each becomes an empty line, so that the others keep their
 * numbers. It holds back no data, however long a line is. The text is handled as Latin-1, which keeps each byte as one character.
 */

/** In a table, a later line may be part of a quoted value, so only the comments above its first row go here. */
export async function* withoutComments(
  source: AsyncIterable<Uint8Array>,
  comment: readonly string[],
  { isTable = false } = {},
): AsyncGenerator<Uint8Array> {
  const prefixes = comment.map((prefix) => Buffer.from(prefix).toString('latin1'))
  // In a table, a tab ends an empty value, and a CR may end a row.
  const linePattern = isTable ? /( *)([^\r\n]*)([\r\n]?)/g : /([ \t]*)([^\n]*)(\n?)/g
  /** Stands for a line that has not ended: its prefix, or what may become one. */
  let open = ''
  let isInData = false
  for await (const chunk of source) {
    if (isTable && isInData) {
      yield chunk
      continue
    }
    const text = open + Buffer.from(chunk).toString('latin1')
    let kept = ''
    open = ''
    for (const [line, indent, rest = '', end] of text.matchAll(linePattern)) {
      if (line === '') break
      const prefix = prefixes.find((one) => rest.startsWith(one))
      const mayBeComment = rest === '' || (!end && prefixes.some((one) => one.startsWith(rest)))
      if (isInData || (prefix === undefined && !mayBeComment)) {
        kept += line
        isInData = isTable || !end
      } else {
        kept += indent! + end
        if (!end) open = prefix ?? rest
      }
    }
    if (kept !== '') yield Buffer.from(kept, 'latin1')
  }
  if (open !== '' && !prefixes.includes(open)) yield Buffer.from(open, 'latin1')
}
