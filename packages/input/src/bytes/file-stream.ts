import { type Stats, constants, createReadStream, open } from 'node:fs'
import { Socket } from 'node:net'
import type { Readable } from 'node:stream'
import { promisify } from 'node:util'

/**
 * Opens a file for reading. No signal can end a file's read while it waits, so a named pipe gets the
 * stream that it would have as standard input. Only Linux reliably reports the end of a named pipe to such a stream.
 */
export async function fileStreamOf(path: string, info: Stats): Promise<Readable> {
  if (process.platform !== 'linux' || !info.isFIFO()) return createReadStream(path)
  const fd = await promisify(open)(path, constants.O_RDONLY | constants.O_NONBLOCK)
  return new Socket({ fd, readable: true, writable: false })
}
