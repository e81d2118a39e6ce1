/** The operations on files that the store needs, as functions with promises. */
import {
  close,
  fdatasync,
  fsync,
  ftruncate,
  open,
  read,
  readSync,
  writev,
  writevSync,
} from 'node:fs'
import { type FileHandle, open as openHandle, readFile, rename, statfs } from 'node:fs/promises'
import { setTimeout as delay } from 'node:timers/promises'
import { promisify } from './builtins.js'

export const openFile = (path: string, flags: number | string): Promise<number> =>
  promisify(open)(path, flags)
export const closeFile = promisify(close)
export const truncateFile = (file: number, length: number): Promise<void> =>
  promisify(ftruncate)(file, length)

/** Resolves when the written data would survive a loss of power. */
export function syncFile(file: number): Promise<void> {
  return new Promise((resolve, reject) => {
    fdatasync(file, (error) => {
      if (error === null) resolve()
      else reject(error)
    })
  })
}

/**
 * Use this instead of the handle's own methods, which the handles of Yarn's Plug'n'Play do not implement. It prefers
 * those methods, because `close` waits for them.
 */
export async function syncHandle(
  handle: FileHandle,
  method: 'sync' | 'datasync' = 'sync',
): Promise<void> {
  try {
    await handle[method]()
  } catch (error) {
    // After a real failure, a second sync may report success although the data is lost.
    if ((error as Error).message !== 'Method not implemented.') throw error
    await promisify(method === 'sync' ? fsync : fdatasync)(handle.fd)
  }
}

/** Reads `length` bytes; fewer if the file ends before. */
export function readBytes(file: number, offset: number, length: number): Promise<Buffer> {
  return readInto(file, offset, Buffer.allocUnsafeSlow(length))
}

/** Like `readBytes`, into memory of the caller. */
export async function readInto(file: number, offset: number, bytes: Buffer): Promise<Buffer> {
  const { length } = bytes
  let done = 0
  while (done < length) {
    const count = await readOnce(file, bytes, done, length - done, offset + done)
    if (count === 0) break
    done += count
  }
  return done === length ? bytes : bytes.subarray(0, done)
}

/** Like `readBytes`, for bytes that the system has in memory. */
export function readBytesNow(file: number, offset: number, length: number): Buffer {
  const bytes = Buffer.allocUnsafeSlow(length)
  let done = 0
  while (done < length) {
    const count = readSync(file, bytes, done, length - done, offset + done)
    if (count === 0) break
    done += count
  }
  return done === length ? bytes : bytes.subarray(0, done)
}

function readOnce(
  file: number,
  bytes: Buffer,
  at: number,
  length: number,
  offset: number,
): Promise<number> {
  // Half of the time of a promisified `read`, which returns an object.
  return new Promise((resolve, reject) => {
    read(file, bytes, at, length, offset, (error, count) => {
      if (error === null) resolve(count)
      else reject(error)
    })
  })
}

/** Writes the parts one after the other. */
export async function writeParts(
  file: number,
  parts: readonly Uint8Array[],
  offset: number,
): Promise<void> {
  let at = offset
  // The system may write fewer bytes than requested, for example when the disk is nearly full.
  for (let rest = parts; rest.length > 0;) {
    const written = await writeOnce(file, rest, at)
    at += written
    rest = behind(rest, written)
  }
}

/**
 * Writes the parts at once, which takes a fifth of the time if the system has room for them in memory.
 * Returns how many bytes were written.
 */
export function writePartsNow(file: number, parts: readonly Uint8Array[], offset: number): number {
  if (parts.length === 1) return writevSync(file, parts, offset)
  let done = 0
  for (let from = 0, to = 0; from < parts.length; from = to) {
    let bytes = 0
    do bytes += parts[to++]!.length
    while (to < parts.length && to - from < partsMax && bytes + parts[to]!.length <= callBytesMax)
    const written = writevSync(file, parts.slice(from, to), offset + done)
    done += written
    if (written < bytes) break
  }
  return done
}

/**
 * Two blocks and the head of their group. For a larger write, Linux takes large pieces of free memory. A virtual
 * machine has often returned those to its host, and then the write takes four times as long.
 */
const callBytesMax = 288 * 1024

/** The system takes only so many parts at once. */
const partsMax = 1000

function writeOnce(file: number, parts: readonly Uint8Array[], offset: number): Promise<number> {
  return new Promise((resolve, reject) => {
    writev(file, parts.slice(0, partsMax), offset, (error, written) => {
      if (error === null) resolve(written)
      else reject(error)
    })
  })
}

/** Returns what remains of the parts without their first `bytes` bytes. */
export function behind(parts: readonly Uint8Array[], bytes: number): readonly Uint8Array[] {
  let skipped = 0
  let first = 0
  while (first < parts.length && skipped + parts[first]!.length <= bytes) {
    skipped += parts[first++]!.length
  }
  if (skipped === bytes) return parts.slice(first)
  return [parts[first]!.subarray(bytes - skipped), ...parts.slice(first + 1)]
}

/** Resolves with undefined if the file does not exist. */
export function readIfThere(path: string): Promise<Buffer | undefined> {
  return unlessMissing(readFile(path))
}

export async function unlessMissing<Result>(work: Promise<Result>): Promise<Result | undefined> {
  try {
    return await work
  } catch (error) {
    if (hasCode(error, 'ENOENT')) return undefined
    throw error
  }
}

/**
 * Makes durable which files are in a directory. Windows and some network file systems cannot do that. NTFS
 * writes changes of names to its own journal, in their order.
 */
export async function syncDirectory(path: string): Promise<void> {
  if (process.platform === 'win32') return
  const handle = await openHandle(path, 'r')
  try {
    await syncHandle(handle)
  } catch (error) {
    if (!hasCode(error, 'EINVAL', 'ENOTSUP')) throw error
  } finally {
    await handle.close()
  }
}

/**
 * Renames a file or a directory. Windows refuses that while another program, such as a virus scanner, has
 * either of them open. So there it retries for four seconds.
 */
export async function replaceFile(from: string, to: string): Promise<void> {
  for (let delayMs = 1; ; delayMs *= 2) {
    try {
      return await rename(from, to)
    } catch (error) {
      const isBusy = process.platform === 'win32' && hasCode(error, 'EPERM', 'EACCES', 'EBUSY')
      if (!isBusy || delayMs > 2048) throw error
      await delay(delayMs)
    }
  }
}

/** Some file systems do not tell their size. Blocks count in units of `frsize`. */
export function freeBytesIn(directory: string): Promise<number> {
  return statfs(directory).then(
    ({ bavail, blocks, frsize }) => (blocks === 0 ? Infinity : bavail * frsize),
    () => Infinity,
  )
}

export function hasCode(error: unknown, ...codes: string[]): boolean {
  return codes.includes((error as NodeJS.ErrnoException).code ?? '')
}
