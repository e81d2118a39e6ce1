/** The frame that ends failed bulk data: the code of an error, and its message. */
import { GoetheError, type GoetheErrorCode, isGoetheError } from '@goethe/core'
import { errorCodes } from '@goethe/core/internal/basics'
import { ByteWriter } from '../byte-writer.js'
import { readFrame } from './hello.js'

/**
 * Maximum bytes, plus one chunk, that wait at the sender and at the receiver. They let producing
 * and reading overlap.
 */
export const fetchAheadBytes = 2 ** 20

export function encodeFetchError(error: unknown): Buffer {
  const writer = new ByteWriter()
  writer.text(isGoetheError(error) ? error.code : 'GOETHE_INTERNAL')
  writer.text((error instanceof Error ? error.message : String(error)).slice(0, 300))
  return writer.finish()
}

/** Throws FrameError. */
export function decodeFetchError(member: string, body: Uint8Array): GoetheError {
  const [code, message] = readFrame(body, 'an error', (reader) => [reader.text(), reader.text()])
  const known = code! in errorCodes ? (code as GoetheErrorCode) : 'GOETHE_INTERNAL'
  return new GoetheError(known, `Member ${member} says: ${message}`)
}
