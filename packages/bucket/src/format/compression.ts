/**
 * Compresses the bodies of the bucket's objects with gzip or Brotli. Both forms end with the size of their content; see
 * docs/internals/storage.md.
 */
import { promisify } from 'node:util'
import zlib from 'node:zlib'

/** A trip through the thread pool takes longer than the work on fewer bytes. */
const inlineBytesMax = 8 * 1024
/** Brotli saves a quarter of the bytes. It takes several times as long, which only a quiet log can spare. */
const brotliBytesMax = 1024 * 1024
/** No gzip begins with this byte. */
const brotliMark = 0

export async function compress(plain: Buffer): Promise<Buffer> {
  const { length } = plain
  if (length <= inlineBytesMax) return zlib.gzipSync(plain)
  const chunkSize = length >> 1
  if (length > brotliBytesMax) return promisify(zlib.gzip)(plain, { level: 1, chunkSize })
  const { BROTLI_PARAM_QUALITY, BROTLI_PARAM_LGWIN } = zlib.constants
  const params = { [BROTLI_PARAM_QUALITY]: 5, [BROTLI_PARAM_LGWIN]: 20 }
  const stream = await promisify(zlib.brotliCompress)(plain, { params, chunkSize })
  const body = Buffer.concat([Buffer.of(brotliMark), stream], stream.length + 5)
  body.writeUInt32LE(length, body.length - 4)
  return body
}

export async function decompress(body: Buffer): Promise<Buffer> {
  const size = body.readUInt32LE(body.length - 4)
  const options = { chunkSize: size + 64 }
  if (body[0] === brotliMark) return promisify(zlib.brotliDecompress)(body.subarray(1, -4), options)
  if (size <= inlineBytesMax) return zlib.gunzipSync(body, options)
  return promisify(zlib.gunzip)(body, options)
}
