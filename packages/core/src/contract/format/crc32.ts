import { foldedBytesMin, foldedCrc32 } from './folded-crc32.js'

/**
 * CRC-32 (ISO-HDLC, the one of zlib and gzip; polynomial 0xEDB88320) of `bytes`, continuing from
 * `seed`, the CRC-32 of what came before. Returns an unsigned 32-bit number.
 */
type Crc32 = (bytes: Uint8Array, seed?: number) => number

declare const process:
  | { getBuiltinModule?(id: 'node:zlib'): { crc32?: Crc32 } | undefined }
  | undefined

/** The portable implementation: eight tables, eight bytes a step (Kounavis and Berry, 2005). */
export function tableCrc32(): (
  bytes: Uint8Array,
  seed?: number,
  from?: number,
  to?: number,
) => number {
  const tables = Array.from({ length: 8 }, () => new Uint32Array(256))
  for (let byte = 0; byte < 256; byte++) {
    let crc = byte
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0xedb88320 : crc >>> 1
    tables[0]![byte] = crc
  }
  for (let byte = 0; byte < 256; byte++) {
    for (let slice = 1; slice < 8; slice++) {
      const previous = tables[slice - 1]![byte]!
      tables[slice]![byte] = (previous >>> 8) ^ tables[0]![previous & 0xff]!
    }
  }
  const [t0, t1, t2, t3, t4, t5, t6, t7] = tables as [
    Uint32Array,
    Uint32Array,
    Uint32Array,
    Uint32Array,
    Uint32Array,
    Uint32Array,
    Uint32Array,
    Uint32Array,
  ]
  return (bytes, seed = 0, from = 0, to = bytes.length) => {
    let crc = ~seed
    let at = from
    for (const end = to - 7; at < end; at += 8) {
      const low =
        crc ^ (bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24))
      crc =
        t7[low & 0xff]! ^
        t6[(low >>> 8) & 0xff]! ^
        t5[(low >>> 16) & 0xff]! ^
        t4[low >>> 24]! ^
        t3[bytes[at + 4]!]! ^
        t2[bytes[at + 5]!]! ^
        t1[bytes[at + 6]!]! ^
        t0[bytes[at + 7]!]!
    }
    for (; at < to; at++) crc = (crc >>> 8) ^ t0[(crc ^ bytes[at]!) & 0xff]!
    return ~crc >>> 0
  }
}

const portable = tableCrc32()

const zlib = typeof process === 'undefined' ? undefined : process.getBuiltinModule?.('node:zlib')
const plain: Crc32 = zlib?.crc32 ?? portable
let forLarge: ReturnType<typeof foldedCrc32>

/** The fastest CRC-32 that this runtime offers. */
export function crc32(bytes: Uint8Array, seed = 0): number {
  if (bytes.length < foldedBytesMin) return plain(bytes, seed)
  forLarge ??= foldedCrc32(plain) ?? plain
  return forLarge(bytes, seed)
}

/** For fewer bytes, making a view and calling zlib takes longer than the portable code. */
const nativeBytesMin = 256

/** The CRC-32 of the bytes from `from` to `to`, which is excluded. */
export function crc32Of(bytes: Uint8Array, from: number, to: number, seed = 0): number {
  if (to - from < nativeBytesMin) return portable(bytes, seed, from, to)
  return crc32(bytes.subarray(from, to), seed)
}

/**
 * Updates a CRC-32 after the first bytes of its input have changed, without reading the rest again. `crc` is that of
 * the whole earlier input, `before` and `after` are those of the earlier and the new start, and `bytes` is the length
 * of the rest.
 */
export function crc32WithStart(crc: number, before: number, after: number, bytes: number): number {
  let difference = before ^ after
  for (let rest = bytes, bit = 0; rest > 0; rest >>>= 1, bit++) {
    if (rest & 1) difference = product(shifts[bit]!, difference)
  }
  return (crc ^ difference) >>> 0
}

/** x to the power of 8, 16, 32 and so on: factors that move a CRC-32 past 1, 2, 4 and so on bytes. */
const shifts = new Int32Array(32).fill(0x00800000)
for (let bit = 1; bit < 32; bit++) shifts[bit] = product(shifts[bit - 1]!, shifts[bit - 1]!)

/** The product of two polynomials modulo that of the CRC-32. Their highest bit is the constant term. */
function product(one: number, other: number): number {
  let result = 0
  let shifted = other
  for (let bit = 31; bit >= 0; bit--) {
    result ^= shifted & -((one >>> bit) & 1)
    shifted = (shifted >>> 1) ^ (0xedb88320 & -(shifted & 1))
  }
  return result
}
