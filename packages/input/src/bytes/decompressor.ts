/**
 * Drives a stream of zlib one chunk at a time. A pipeline would drop the buffered output when its source fails, and
 * would not notice input that zlib ignores.
 */
import type { Transform } from 'node:stream'
import { type Zlib, createGunzip, createZstdDecompress, zstdCompressSync } from 'node:zlib'

type ZlibStream = Transform & Zlib

/** Says that compressed data is damaged or incomplete. */
export class CompressionDamage extends Error {}

interface Format {
  readonly createStream: () => ZlibStream
  /** The bytes that may follow the compressed data, because they hide no row. */
  readonly padding: readonly number[]
  /** Throws if the input is incomplete, where zlib does not notice that. */
  readonly checkEnd?: (decompressor: Decompressor) => Promise<void>
}

export function fromGzip(source: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  return decompressed(source, { createStream: createGunzip, padding: [0x00] })
}

export function fromZstandard(source: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const padding = [0x00, 0x0a, 0x0d]
  return decompressed(source, {
    createStream: createZstdDecompress,
    padding,
    checkEnd: checkFrameEnd,
  })
}

/** Yields all that a chunk contains before it reads the next one. */
async function* decompressed(
  source: AsyncIterable<Uint8Array>,
  { createStream, padding, checkEnd }: Format,
): AsyncGenerator<Uint8Array> {
  const stream = createStream()
  const decompressor = new Decompressor(stream)
  let inputBytes = 0
  try {
    for await (const chunk of source) {
      if (stream.bytesWritten === inputBytes) yield* decompressor.write(chunk)
      // zlib may stop at a byte that begins no further member or frame, and then ignores all that follows.
      const ignored = chunk.subarray(Math.max(stream.bytesWritten - inputBytes, 0))
      if (ignored.some((byte) => !padding.includes(byte)))
        throw new CompressionDamage('other data follows the compressed data')
      inputBytes += chunk.length
    }
    if (stream.bytesWritten === inputBytes) await checkEnd?.(decompressor)
    yield* decompressor.end()
  } finally {
    stream.destroy()
  }
}

/** zlib accepts an input that ends within the magic number of a frame. One more frame is only readable after a whole one. */
async function checkFrameEnd(decompressor: Decompressor): Promise<void> {
  const probe = Buffer.from('end')
  const output = await Array.fromAsync(decompressor.write(zstdCompressSync(probe))).catch(() => [])
  if (!probe.equals(Buffer.concat(output))) throw new CompressionDamage('unexpected end of file')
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
