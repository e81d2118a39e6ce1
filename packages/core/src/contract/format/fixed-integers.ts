/**
 * Reads and writes integers of fixed length. A DataView does the same, but for a short array, such
 * as a key or a small record, creating the view moves the bytes out of V8's heap. That costs more
 * than all other work on them.
 */

/** Converts between bigints and numbers, several times as fast as arithmetic does. */
const scratch = new DataView(new ArrayBuffer(8))

/** Writes 8 bytes, most significant first, so that the bytes sort like the numbers. */
export function putUint64BigEndian(bytes: Uint8Array, at: number, value: bigint): void {
  scratch.setBigUint64(0, value)
  putScratch(bytes, at)
}

export function uint64BigEndian(bytes: Uint8Array, at: number): bigint {
  fillScratch(bytes, at)
  return scratch.getBigUint64(0)
}

/** Writes 8 bytes, least significant first. */
export function putUint64LittleEndian(bytes: Uint8Array, at: number, value: bigint): void {
  scratch.setBigUint64(0, value, true)
  putScratch(bytes, at)
}

export function uint64LittleEndian(bytes: Uint8Array, at: number): bigint {
  fillScratch(bytes, at)
  return scratch.getBigUint64(0, true)
}

export function putUint32LittleEndian(bytes: Uint8Array, at: number, value: number): void {
  bytes[at] = value
  bytes[at + 1] = value >>> 8
  bytes[at + 2] = value >>> 16
  bytes[at + 3] = value >>> 24
}

export function uint32LittleEndian(bytes: Uint8Array, at: number): number {
  return int32LittleEndian(bytes, at) >>> 0
}

function int32LittleEndian(bytes: Uint8Array, at: number): number {
  return bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)
}

function fillScratch(bytes: Uint8Array, at: number): void {
  scratch.setInt32(0, int32LittleEndian(bytes, at), true)
  scratch.setInt32(4, int32LittleEndian(bytes, at + 4), true)
}

function putScratch(bytes: Uint8Array, at: number): void {
  putUint32LittleEndian(bytes, at, scratch.getInt32(0, true))
  putUint32LittleEndian(bytes, at + 4, scratch.getInt32(4, true))
}
