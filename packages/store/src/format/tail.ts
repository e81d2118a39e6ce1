/**
 * Decides what follows the last intact group of a segment: a write that a crash cut off, or
 * damage. The store removes a cut-off write, because nobody got an acknowledgement that survives a loss
 * of power. It must not remove damaged groups, because it would lose what it has acknowledged.
 *
 * Fresh parts of a file are zeros, and disks write whole sectors in any order. So in a cut-off group the
 * end is missing or zero, or at least one sector is zero. Groups that were not synced may also be intact
 * behind a cut-off one. They tell which groups were durable when they were written.
 */
import { type GroupHeader, decodeGroupHeader, groupBytes, groupHeaderBytes } from './group.js'

const sectorBytes = 512
/** The first bytes of every group. */
const magic = new TextEncoder().encode('gos1')

interface Tail {
  /** The end of a segment, from the offset `begin` on. */
  readonly bytes: Uint8Array
  readonly begin: number
  /** Where in `bytes` no intact group begins. */
  readonly at: number
  readonly salt: number
  /** The number of the last intact group. */
  readonly before: number
}

/** Classifies what follows the last intact group. */
export function tailAt({ bytes, begin, at, salt, before }: Tail): 'torn' | 'damaged' {
  if (groupsIn(bytes, at, salt).some(({ durable }) => durable > before)) return 'damaged'
  const header = decodeGroupHeader(bytes, at, salt)
  // The segment before has lost its last groups.
  if (header !== undefined && header.number > before + 1) return 'torn'
  const end = at + (header === undefined ? groupHeaderBytes : groupBytes(header))
  return isCutOff(bytes, at, end, begin) ? 'torn' : 'damaged'
}

/**
 * True if a write between `from` and `to` lacks its end, a sector, or the part of a sector at either end.
 * `begin` is the offset of the bytes in their file.
 */
export function isCutOff(bytes: Uint8Array, from: number, to: number, begin = 0): boolean {
  if (to > bytes.length || bytes[to - 1] === 0) return true
  for (let at = from; at < to;) {
    const sector = Math.floor((begin + at) / sectorBytes)
    const next = Math.min(to, (sector + 1) * sectorBytes - begin)
    if (isZero(bytes, at, next)) return true
    at = next
  }
  return false
}

/** The intact headers from `at` on. Only those of this segment fit its salt, whatever values contain. */
export function groupsIn(
  bytes: Uint8Array,
  at: number,
  salt: number,
): (GroupHeader & { at: number })[] {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  const found = []
  for (let from = buffer.indexOf(magic, at); from >= 0; from = buffer.indexOf(magic, from + 1)) {
    const header = decodeGroupHeader(bytes, from, salt)
    if (header !== undefined) found.push({ ...header, at: from })
  }
  return found
}

function isZero(bytes: Uint8Array, from: number, to: number): boolean {
  for (let at = from; at < to; at++) if (bytes[at] !== 0) return false
  return true
}
