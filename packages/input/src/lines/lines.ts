import { InputError } from '../input-error.js'
import { checkRecordSize } from '../records/record-size.js'
import { type TextOptions, lineBytesMax } from '../records/text-options.js'

const arrayAdvice = 'If it is a JSON object whose events are in an array, pass --array-field FIELD'

const lineFeed = 0x0a
const carriageReturn = 0x0d

/**
 * Yields the lines of a stream as bytes, without their endings LF or CR LF. The last line needs no
 * ending. Lines that arrive together are yielded together.
 */
export async function* linesOf(
  source: AsyncIterable<Uint8Array>,
  options: Partial<TextOptions> = {},
): AsyncGenerator<Uint8Array[]> {
  const { name = 'the input', linesBefore = 0, bytesMax = lineBytesMax } = options
  let count = linesBefore
  let pending: Uint8Array[] = []
  let pendingBytes = 0
  for await (const chunk of source) {
    const lines: Uint8Array[] = []
    let start = 0
    for (
      let end = chunk.indexOf(lineFeed);
      end !== -1;
      start = end + 1, end = chunk.indexOf(lineFeed, start)
    ) {
      const line = chunk.subarray(start, end)
      lines.push(withoutReturn(pending.length === 0 ? line : Buffer.concat([...pending, line])))
      pending = []
      pendingBytes = 0
    }
    if (start < chunk.length) pending.push(chunk.subarray(start))
    pendingBytes += chunk.length - start
    if (lines.length > 0) yield lines
    count += lines.length
    if (pendingBytes > bytesMax) {
      throw new InputError(
        `Line ${count + 1} of ${name} is longer than ${Math.round(bytesMax / 1024 / 1024)} MiB`,
        { advice: arrayAdvice },
      )
    }
    // The end of a line is certain, so a caller that goes on gets the whole line, and can set it aside.
    if (options.onLargeValue !== undefined) continue
    // The last byte may be the CR of the line's end.
    const placeOf = (): string => `Line ${count + 1} of ${name}`
    await checkRecordSize(options, pendingBytes - 1, placeOf, arrayAdvice)
  }
  if (pendingBytes > 0) yield [withoutReturn(Buffer.concat(pending))]
}

function withoutReturn(line: Uint8Array): Uint8Array {
  return line.at(-1) === carriageReturn ? line.subarray(0, -1) : line
}
