/** Converts text in any encoding to UTF-8. */
import { decoderOf } from '@goethe/protocol/text'
import { InputError } from '../input-error.js'
import { lookAhead } from './look-ahead.js'

/** The value of --encoding that stores lines unchanged, whether they are text or not. */
export const bytesEncoding = 'bytes'

const lineFeed = 0x0a
const bytesAdvice = 'To store the lines unchanged, pass --format lines --encoding bytes'

/**
 * Yields the text of an input as UTF-8, without its byte order mark. A byte order mark overrides
 * `encoding`, which is UTF-8 by default. Throws if the input is not valid in its encoding.
 */
export async function* utf8TextOf(
  source: AsyncIterable<Uint8Array>,
  name: string,
  encoding?: string,
): AsyncGenerator<Uint8Array> {
  if (encoding === bytesEncoding) return yield* source
  // A typed line may have only a byte or two, and the next one may take long.
  const { start, all } = await lookAhead(source, (bytes) => {
    return bytes.length >= 4 || bytes.includes(lineFeed)
  })
  refuseTar(start, name)
  const decoder = decoderOf(start, encoding)
  refuseZeros(start, decoder.encoding, name)
  let lines = 0
  const decode = (chunk?: Uint8Array): string => {
    try {
      return decoder.decode(chunk, { stream: chunk !== undefined })
    } catch (cause) {
      const place = lines > 0 ? ` after line ${lines}` : ''
      throw new InputError(`${name} is not valid ${decoder.encoding.toUpperCase()}${place}`, {
        advice: `Pass the right encoding, such as --encoding windows-1252 for Western European text, or correct the damaged bytes. ${bytesAdvice}`,
        cause,
      })
    }
  }
  for await (const chunk of all) {
    const text = decode(chunk)
    for (let at = -1; (at = text.indexOf('\n', at + 1)) !== -1;) lines++
    if (text !== '') yield Buffer.from(text)
  }
  decode()
}

/** The headers and the padding of an archive are valid UTF-8. */
function refuseTar(start: Uint8Array, name: string): void {
  const magic = Buffer.from(start.subarray(257, 265)).toString('latin1')
  if (!magic.startsWith('ustar\0') && magic !== 'ustar  \0') return
  throw new InputError(`${name} is a tar archive`, {
    advice: 'Unpack it with `tar -xf FILE`, and name the files that it contains',
  })
}

/** A wider encoding is often valid in a narrower one, and UTF-16 in the other byte order. The zeros beside ASCII show both. */
function refuseZeros(start: Uint8Array, encoding: string, name: string): void {
  const first = Buffer.from(start.subarray(0, 4))
  const isUtf32 = first.indexOf('\0\0') % 2 === 0
  const high = encoding === 'utf-16le' ? 1 : 0
  const isSwapped = first.every((byte, at) => (at % 2 === high ? byte < 0x80 : byte === 0))
  if (!first.includes(0) || (!isUtf32 && !isSwapped && encoding.startsWith('utf-16'))) return
  const [kind, advice] = isUtf32
    ? ['UTF-32', 'Convert it first: `iconv -f UTF-32 -t UTF-8 FILE | goethe …`']
    : ['UTF-16', `Pass --encoding ${first.indexOf(0) % 2 === 0 ? 'utf-16be' : 'utf-16le'}`]
  throw new InputError(`${name} begins with zero bytes, as text in ${kind} does`, {
    advice: `${advice}. ${bytesAdvice}`,
  })
}
