/**
 * Small files that are always replaced as a whole, so that a crash never leaves one half written.
 */
import { crc32 } from 'node:zlib'
import type { Disk } from './disk.js'

/** Returns undefined if the file does not exist. */
export async function readWhole(disk: Disk, name: string): Promise<Uint8Array | undefined> {
  if (!(await disk.list()).includes(name)) return undefined
  const file = await disk.open(name)
  try {
    return await file.read(0, await file.size())
  } finally {
    await file.close()
  }
}

/**
 * Writes the new content to a second file, and makes it durable. Resolves to a function that
 * replaces the old file with it, and that resolves when the replacement is durable. Until this
 * function is called, the old content stays.
 */
export async function prepareWhole(
  disk: Disk,
  name: string,
  bytes: Uint8Array,
): Promise<() => Promise<void>> {
  const fresh = `${name}.new`
  if ((await disk.list()).includes(fresh)) await disk.remove(fresh)
  const file = await disk.open(fresh, true)
  try {
    await file.write(0, [bytes])
    await file.sync()
  } finally {
    await file.close()
  }
  return async () => {
    await disk.rename(fresh, name)
    await disk.syncDirectory()
  }
}

/** Encodes a line of text: its CRC-32 in hexadecimal, a space, and the text. */
export function encodeChecked(text: string): Uint8Array {
  return new TextEncoder().encode(`${checksum(text)} ${text}\n`)
}

/** Returns undefined if the checksum does not match. */
export function decodeChecked(bytes: Uint8Array): string | undefined {
  const content = new TextDecoder().decode(bytes)
  const text = content.slice(9, -1)
  return content === `${checksum(text)} ${text}\n` ? text : undefined
}

function checksum(text: string): string {
  return crc32(text).toString(16).padStart(8, '0')
}
