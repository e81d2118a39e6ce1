import { InputError } from './input-error.js'

/**
 * The longest line. The log's own limit for an event is the same, and longer input probably has no
 * lines.
 */
export const lineBytesMax = 16 * 1024 * 1024
const lineFeed = 0x0a
const carriageReturn = 0x0d

/**
 * Yields the lines of a stream as bytes, without their endings LF or CR LF. The last line needs no
 * ending. Lines that arrive together are yielded together.
 */
export async function* linesOf(source: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array[]> {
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
    if (pendingBytes > lineBytesMax) {
      throw new InputError(`A line of the input is longer than ${lineBytesMax / 1024 / 1024} MiB`)
    }
  }
  if (pendingBytes > 0) yield [withoutReturn(Buffer.concat(pending))]
}

function withoutReturn(line: Uint8Array): Uint8Array {
  return line.at(-1) === carriageReturn ? line.subarray(0, -1) : line
}
