/** Unsigned integers of variable length (LEB128): seven bits in each byte, the lowest first. */

/** Returns the size of a number as a varint. */
export function varintBytes(value: number): number {
  let size = 1
  for (let rest = value; rest >= 0x80; rest = Math.floor(rest / 0x80)) size++
  return size
}

/** Writes a varint, and returns the offset after it. */
export function putVarint(bytes: Uint8Array, at: number, value: number): number {
  let rest = value
  for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) bytes[at++] = (rest % 0x80) | 0x80
  bytes[at++] = rest
  return at
}

/** Returns the offset after the varint at `from`, or -1 if it does not end before `limit`. */
export function varintEnd(bytes: Uint8Array, from: number, limit: number): number {
  for (let at = from; at < limit; at++) if (bytes[at]! < 0x80) return at + 1
  return -1
}

/** Decodes a varint whose `end` is known from `varintEnd`. */
export function varintOf(bytes: Uint8Array, from: number, end: number): number {
  let value = bytes[end - 1]!
  for (let at = end - 2; at >= from; at--) value = value * 0x80 + (bytes[at]! & 0x7f)
  return value
}
