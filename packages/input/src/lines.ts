import { constants } from 'node:buffer'
import { InputError } from './input-error.js'

/**
 * The longest line. The log's own limit for an event is the same, and longer input probably has no
 * lines.
 */
export const lineBytesMax = 16 * 1024 * 1024
/**
 * The longest JSON that describes an event. Escapes can make a payload six times as long, and a server may accept larger
 * events than the default. So this is the longest line that `goethe export` can write.
 */
export const describingBytesMax = constants.MAX_STRING_LENGTH

/** What the readers of lines and of JSON need to know about their text. */
export interface TextOptions {
  /** The name of the input in messages. */
  readonly name: string
  /** How many lines of the input precede the text. */
  readonly linesBefore: number
  /** The size of the longest record. */
  readonly bytesMax: number
}

const lineFeed = 0x0a
const carriageReturn = 0x0d

/**
 * Yields the lines of a stream as bytes, without their endings LF or CR LF. The last line needs no
 * ending. Lines that arrive together are yielded together.
 */
export async function* linesOf(
  source: AsyncIterable<Uint8Array>,
  { name = 'the input', linesBefore = 0, bytesMax = lineBytesMax }: Partial<TextOptions> = {},
): AsyncGenerator<Uint8Array[]> {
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
        { advice: 'If it is a JSON object whose events are in an array, pass --array-field FIELD' },
      )
    }
  }
  if (pendingBytes > 0) yield [withoutReturn(Buffer.concat(pending))]
}

function withoutReturn(line: Uint8Array): Uint8Array {
  return line.at(-1) === carriageReturn ? line.subarray(0, -1) : line
}
