/**
 * Finds where the frames of Zstandard end, by their headers (RFC 8878). zlib accepts a file that ends within the magic
 * number of a frame. In Node.js 26.1, it accepts any truncated frame, and stops after a frame unless the chunk ends there too.
 */
import { CompressionDamage } from './decompressor.js'

const frameMagic = 0xfd2fb528
/** The lowest four bits may have any value. */
const skippableMagic = 0x184d2a50
const runLengthBlock = 1
/** Zeros and line ends may follow a frame, because they hide no row. */
const padding: readonly number[] = [0x00, 0x0a, 0x0d]

/** The next bytes of a frame: a little-endian number that the layout needs, or content. */
interface Part {
  readonly bytes: number
  readonly isNumber: boolean
}

/** Yields the input in chunks that each belong to one frame. Throws if the input is not a series of whole frames. */
export async function* splitAtFrames(
  source: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  let frame: Frame | undefined
  for await (let chunk of source) {
    while (chunk.length > 0) {
      if (frame === undefined) {
        const start = chunk.findIndex((byte) => !padding.includes(byte))
        if (start < 0) break
        chunk = chunk.subarray(start)
        frame = new Frame()
      }
      const length = frame.take(chunk)
      yield chunk.subarray(0, length)
      chunk = chunk.subarray(length)
      if (frame.isComplete) frame = undefined
    }
  }
  if (frame !== undefined) throw new CompressionDamage('unexpected end of file')
}

class Frame {
  readonly #layout = layoutOfFrame()
  #part = this.#layout.next().value
  #takenBytes = 0
  #number = 0

  get isComplete(): boolean {
    return this.#part === undefined
  }

  /** Returns how many of these bytes belong to the frame. */
  take(chunk: Uint8Array): number {
    let at = 0
    while (this.#part !== undefined) {
      const { bytes, isNumber } = this.#part
      const length = Math.min(bytes - this.#takenBytes, chunk.length - at)
      for (let index = 0; isNumber && index < length; index++)
        this.#number += chunk[at + index]! * 256 ** (this.#takenBytes + index)
      at += length
      this.#takenBytes += length
      if (this.#takenBytes < bytes) break
      this.#part = this.#layout.next(this.#number).value
      this.#takenBytes = this.#number = 0
    }
    return at
  }
}

const number = (bytes: number): Part => ({ bytes, isNumber: true })
const content = (bytes: number): Part => ({ bytes, isNumber: false })

/** Yields the parts of a frame, and gets the value of each number. */
function* layoutOfFrame(): Generator<Part, undefined, number> {
  const magic = yield number(4)
  if (magic >>> 4 === skippableMagic >>> 4) {
    yield content(yield number(4))
    return
  }
  if (magic !== frameMagic) throw new CompressionDamage('other data follows the compressed data')
  const descriptor = yield number(1)
  const isSingleSegment = (descriptor & 0x20) !== 0
  const hasChecksum = (descriptor & 0x04) !== 0
  const windowBytes = isSingleSegment ? 0 : 1
  const dictionaryBytes = [0, 1, 2, 4][descriptor & 3]!
  const sizeBytes = [isSingleSegment ? 1 : 0, 2, 4, 8][descriptor >> 6]!
  yield content(windowBytes + dictionaryBytes + sizeBytes)
  for (let isLast = false; !isLast;) {
    const header = yield number(3)
    isLast = (header & 1) === 1
    yield content(((header >> 1) & 3) === runLengthBlock ? 1 : header >> 3)
  }
  if (hasChecksum) yield content(4)
}
