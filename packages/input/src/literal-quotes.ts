/**
 * Reads tables whose writers never quote, as in the logs of Zeek. It quotes each value that begins with a quotation mark,
 * so that all readers of tables keep the marks. The text is handled as Latin-1, which keeps each byte as one character.
 */
import { InputError } from './input-error.js'
import { lineBytesMax } from './text-options.js'

export async function* withLiteralQuotes(
  source: AsyncIterable<Uint8Array>,
  delimiter: string,
  name: string,
): AsyncGenerator<Uint8Array> {
  const separator = Buffer.from(delimiter).toString('latin1')
  const quoted = (lines: string): Buffer =>
    Buffer.from(
      lines.replaceAll(/[^\r\n]+/g, (line) =>
        line.includes('"') ? line.split(separator).map(quotedValue).join(separator) : line,
      ),
      'latin1',
    )
  /** The beginning of a line that has not ended. */
  let open = ''
  for await (const chunk of source) {
    const text = Buffer.from(chunk).toString('latin1')
    const end = Math.max(text.lastIndexOf('\n'), text.lastIndexOf('\r')) + 1
    if (end > 0) {
      yield quoted(open + text.slice(0, end))
      open = ''
    }
    open += text.slice(end)
    if (open.length > lineBytesMax) {
      throw new InputError(`${name} has a line of more than ${lineBytesMax / 1024 / 1024} MiB`)
    }
  }
  if (open !== '') yield quoted(open)
}

/** A mark further inside a value is an ordinary character already. */
function quotedValue(value: string): string {
  return /^[ \t]*"/.test(value) ? `"${value.replaceAll('"', '""')}"` : value
}
