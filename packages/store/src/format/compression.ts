/**
 * Compresses values in the thread pool: the mark of the store, the length of the content in 4 bytes, and raw
 * DEFLATE. The mark keeps such a value in the segments, whatever its key and size.
 */
import { constants, deflateRaw, inflateRaw } from 'node:zlib'
import { promisify } from '../system/builtins.js'
import { markBytes } from './pointer.js'

const deflate = promisify(deflateRaw)
const inflate = promisify(inflateRaw)

const lengthBytes = 4

export async function compress(mark: Uint8Array, content: Uint8Array): Promise<Uint8Array> {
  const length = Buffer.alloc(lengthBytes)
  length.writeUInt32LE(content.length)
  const options = { level: 2, chunkSize: chunkFor(content.length) }
  return Buffer.concat([mark, length, await deflate(content, options)])
}

/** Resolves with undefined if the value is not valid. */
export async function uncompress(value: Uint8Array): Promise<Uint8Array | undefined> {
  const bytes = Buffer.from(value.buffer, value.byteOffset, value.length)
  try {
    const chunkSize = chunkFor(bytes.readUInt32LE(markBytes))
    const options = { chunkSize, maxOutputLength: chunkSize }
    return await inflate(bytes.subarray(markBytes + lengthBytes), options)
  } catch {
    return undefined
  }
}

/** Each full chunk takes another trip through the pool. */
function chunkFor(length: number): number {
  return length + constants.Z_MIN_CHUNK
}
