/**
 * Drives a stream of zlib one chunk at a time. A pipeline would drop the buffered output when its source fails, and
 * would not notice input that zlib ignores.
 */
import type { Transform } from 'node:stream'
import type { Zlib } from 'node:zlib'

type ZlibStream = Transform & Zlib

/** Says that compressed data is damaged or incomplete. */
export class CompressionDamage extends Error {}

/** Yields all that a chunk contains before it reads the next one. */
export async function* decompressed(
  source: AsyncIterable<Uint8Array>,
  stream: ZlibStream,
): AsyncGenerator<Uint8Array> {
  const decompressor = new Decompressor(stream)
  let inputBytes = 0
  try {
    for await (const chunk of source) {
      if (stream.bytesWritten === inputBytes) yield* decompressor.write(chunk)
      // For gzip, zlib takes a zero after a member for padding, and ignores all that follows.
      const ignored = chunk.subarray(Math.max(stream.bytesWritten - inputBytes, 0))
      if (ignored.some((byte) => byte !== 0))
        throw new CompressionDamage('other data follows the compressed data')
      inputBytes += chunk.length
    }
    yield* decompressor.end()
  } finally {
    stream.destroy()
  }
}

class Decompressor {
  readonly #stream: ZlibStream
  #wake: () => void = () => undefined

  constructor(stream: ZlibStream) {
    this.#stream = stream
    for (const event of ['readable', 'end', 'error']) stream.on(event, () => this.#wake())
  }

  write(chunk: Uint8Array): AsyncGenerator<Uint8Array> {
    let isWritten = false
    this.#stream.write(chunk, () => {
      isWritten = true
      this.#wake()
    })
    return this.#outputUntil(() => isWritten)
  }

  end(): AsyncGenerator<Uint8Array> {
    this.#stream.end()
    return this.#outputUntil(() => false)
  }

  async *#outputUntil(isDone: () => boolean): AsyncGenerator<Uint8Array> {
    for (;;) {
      const chunk = this.#stream.read() as Uint8Array | null
      const cause = this.#stream.errored
      if (chunk !== null) yield chunk
      else if (cause) throw new CompressionDamage(cause.message, { cause })
      else if (isDone() || this.#stream.readableEnded) return
      else await new Promise<void>((resolve) => (this.#wake = resolve))
    }
  }
}
