/** Converts text in any encoding to UTF-8. */
import { isUtf8 } from 'node:buffer'
import { encodingBytes, encodingOf } from '@goethe/protocol/text'
import { lookAhead, withoutFirst } from './look-ahead.js'
import { InputError } from './input-error.js'

/** The value of --encoding that stores lines unchanged, whether they are text or not. */
export const bytesEncoding = 'bytes'

const lineFeed = 0x0a

/**
 * Yields the text of an input as UTF-8, without its byte order mark. A byte order mark overrides
 * `encoding`, which is UTF-8 by default. Throws if the input is not valid in its encoding, and
 * names the place.
 */
export async function* utf8TextOf(
  source: AsyncIterable<Uint8Array>,
  name: string,
  encoding?: string,
): AsyncGenerator<Uint8Array> {
  if (encoding === bytesEncoding) {
    yield* source
    return
  }
  const { start, all } = await lookAhead(source, showsEncoding)
  const shown = encodingOf(start)
  if (shown.encoding === 'utf-32') {
    throw new InputError(`${name} is in UTF-32, which this command cannot read`, {
      advice: 'Convert it first: `iconv -f UTF-32 -t UTF-8 FILE | goethe …`',
    })
  }
  const isShown = shown.markBytes > 0 || shown.encoding !== 'utf-8'
  const known = isShown || encoding === undefined ? shown.encoding : encoding
  yield* known === 'utf-8'
    ? checked(withoutFirst(shown.markBytes, all), name)
    : decoded(all, name, known)
}

/**
 * Whether the first bytes are enough to detect the encoding. Does not wait for more than necessary,
 * because a typed line may have only a byte or two, and the next one may take long.
 */
function showsEncoding(start: Uint8Array): boolean {
  const [first = 0, second = 0] = start
  const mayBeMark = first === 0 || first === 0xef || first >= 0xfe
  return start.length >= encodingBytes || first === lineFeed || !(mayBeMark || second === 0)
}

async function* decoded(
  source: AsyncIterable<Uint8Array>,
  name: string,
  encoding: string,
): AsyncGenerator<Uint8Array> {
  const decoder = new TextDecoder(encoding, { fatal: true })
  let lines = 0
  const decode = (chunk?: Uint8Array): Uint8Array => {
    try {
      return Buffer.from(decoder.decode(chunk, { stream: chunk !== undefined }))
    } catch (cause) {
      throw new InputError(`${name} is not valid ${encoding.toUpperCase()} after line ${lines}`, {
        advice: 'Pass the right encoding, such as --encoding windows-1252',
        cause,
      })
    }
  }
  for await (const chunk of source) {
    const text = decode(chunk)
    lines += countLines(text)
    if (text.length > 0) yield text
  }
  decode()
}

/**
 * Passes on valid UTF-8, and throws otherwise. A character that is split between chunks is checked
 * with the next chunk.
 */
async function* checked(
  source: AsyncIterable<Uint8Array>,
  name: string,
): AsyncGenerator<Uint8Array> {
  let lines = 0
  let rest: Uint8Array = new Uint8Array(0)
  for await (const next of source) {
    const chunk = rest.length === 0 ? next : Buffer.concat([rest, next])
    const end = chunk.length - partialCharacterBytes(chunk)
    const whole = chunk.subarray(0, end)
    rest = chunk.subarray(end)
    if (!isUtf8(whole)) throw notUtf8(whole, name, lines)
    lines += countLines(whole)
    if (whole.length > 0) yield whole
  }
  if (rest.length > 0) throw notUtf8(rest, name, lines)
}

/** Returns how many bytes at the end are the beginning of an incomplete character. */
function partialCharacterBytes(chunk: Uint8Array): number {
  for (let bytes = 1; bytes <= 3 && bytes <= chunk.length; bytes++) {
    const byte = chunk[chunk.length - bytes]!
    if (byte < 0x80) return 0
    if (byte < 0xc0) continue
    const needed = byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2
    return needed > bytes ? bytes : 0
  }
  return 0
}

/** Creates the error for invalid text. `linesBefore` lines were valid and have been passed on. */
function notUtf8(text: Uint8Array, name: string, linesBefore: number): InputError {
  let valid = 0
  for (let step = text.length; step >= 1; step = Math.floor(step / 2)) {
    while (valid + step <= text.length && isValidStart(text, valid + step)) valid += step
  }
  valid -= partialCharacterBytes(text.subarray(0, valid))
  const line = linesBefore + countLines(text.subarray(0, valid)) + 1
  const byte = `0x${(text[valid] ?? 0).toString(16)}`
  return new InputError(
    `Line ${line} of ${name} contains the byte ${byte}, which is not valid UTF-8 there`,
    {
      advice:
        'Pass the right encoding, such as --encoding windows-1252. To store the lines unchanged, ' +
        'pass --encoding bytes',
    },
  )
}

/** Whether the first `bytes` bytes are valid UTF-8. The last character may be incomplete. */
function isValidStart(text: Uint8Array, bytes: number): boolean {
  const start = text.subarray(0, bytes)
  return isUtf8(start.subarray(0, bytes - partialCharacterBytes(start)))
}

function countLines(text: Uint8Array): number {
  let lines = 0
  for (let at = text.indexOf(lineFeed); at !== -1; at = text.indexOf(lineFeed, at + 1)) lines++
  return lines
}
