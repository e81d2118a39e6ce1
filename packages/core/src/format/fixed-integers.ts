/**
 * Reads and writes integers of fixed length. A DataView does the same, but for a short array, such
 * as a key or a small record, creating the view moves the bytes out of V8's heap. That costs more
 * than all other work on them.
 */
import { endOfHash, hashWith } from './label-hash.js'

/** Converts between bigints and numbers, several times as fast as arithmetic does. */
const scratch = new DataView(new ArrayBuffer(8))

/** Writes 8 bytes, most significant first, so that the bytes sort like the numbers. */
export function putUint64BigEndian(bytes: Uint8Array, at: number, value: bigint): void {
  scratch.setBigUint64(0, value)
  for (let index = 0; index < 8; index++) bytes[at + index] = scratch.getUint8(index)
}

export function uint64BigEndian(bytes: Uint8Array, at: number): bigint {
  for (let index = 0; index < 8; index++) scratch.setUint8(index, bytes[at + index]!)
  return scratch.getBigUint64(0)
}

/** Writes 8 bytes, least significant first. */
export function putUint64LittleEndian(bytes: Uint8Array, at: number, value: bigint): void {
  scratch.setBigUint64(0, value, true)
  for (let index = 0; index < 8; index++) bytes[at + index] = scratch.getUint8(index)
}

export function uint64LittleEndian(bytes: Uint8Array, at: number): bigint {
  for (let index = 0; index < 8; index++) scratch.setUint8(index, bytes[at + index]!)
  return scratch.getBigUint64(0, true)
}

/** A number of 30 bits that differs for most ids. */
export function hashOfId(id: bigint): number {
  scratch.setBigUint64(0, id)
  return endOfHash(hashWith(scratch.getInt32(0), 0) ^ scratch.getInt32(4)) >>> 2
}

export function putUint32LittleEndian(bytes: Uint8Array, at: number, value: number): void {
  for (let index = 0; index < 4; index++) {
    bytes[at + index] = value
    value >>>= 8
  }
}

export function uint32LittleEndian(bytes: Uint8Array, at: number): number {
  let value = 0
  for (let index = 3; index >= 0; index--) value = value * 0x100 + bytes[at + index]!
  return value
}
