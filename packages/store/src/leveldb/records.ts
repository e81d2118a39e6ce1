/**
 * The format of LevelDB's write-ahead logs and of its MANIFEST: records, cut into fragments that fit pages of
 * 32 KiB. A fragment begins with a checksum of 4 bytes, its length in 2, and its type.
 */
import { isCutOff } from '../format/tail.js'
import { levelChecksum } from './checksum.js'

export const pageBytes = 32 * 1024
const headerBytes = 7
const types = { whole: 1, first: 2, middle: 3, last: 4 } as const

export type LevelRecord =
  | { readonly type: 'intact'; readonly offset: number; readonly bytes: Buffer }
  /** `torn` looks like a write that a crash has cut off. */
  | { readonly type: 'torn' | 'damaged'; readonly offset: number }

/** Yields the records of a file. After damage, it continues with the next intact one. */
export function* recordsOf(file: Buffer): Generator<LevelRecord, void, undefined> {
  let begun: { offset: number; parts: Buffer[] } | undefined
  for (let at = 0; at < file.length;) {
    if (pageEnd(at) - at < headerBytes) {
      at = pageEnd(at)
      continue
    }
    if (!isIntact(file, at)) {
      yield { type: isTorn(file, at) ? 'torn' : 'damaged', offset: at }
      begun = undefined
      while (at < file.length && !isIntact(file, at)) at++
      continue
    }
    const type = file[at + 6]
    const end = at + headerBytes + lengthAt(file, at)
    if (type === types.whole || type === types.first) begun = { offset: at, parts: [] }
    begun?.parts.push(file.subarray(at + headerBytes, end))
    if (begun !== undefined && (type === types.whole || type === types.last)) {
      yield { type: 'intact', offset: begun.offset, bytes: Buffer.concat(begun.parts) }
      begun = undefined
    }
    at = end
  }
  if (begun !== undefined) yield { type: 'torn', offset: begun.offset }
}

function isIntact(file: Buffer, at: number, length = lengthAt(file, at)): boolean {
  const end = at + headerBytes + length
  if (end > file.length || end > pageEnd(at)) return false
  const type = file[at + 6]!
  if (type < types.whole || type > types.last) return false
  return file.readUInt32LE(at) === levelChecksum(file, at + 6, end)
}

function isTorn(file: Buffer, at: number): boolean {
  const length = lengthAt(file, at)
  // The checksum does not cover the length, and a flipped bit there can point beyond the file.
  for (let bit = 0; bit < 16; bit++) if (isIntact(file, at, length ^ (1 << bit))) return false
  const end = at + headerBytes + length
  if (end > pageEnd(at)) return false
  // A whole record may end with zeros. The header of an intact one behind it does not.
  return isCutOff(file, at, isIntact(file, end) ? end + headerBytes : end)
}

function lengthAt(file: Buffer, at: number): number {
  return (file[at + 4] ?? 0) + (file[at + 5] ?? 0) * 256
}

function pageEnd(at: number): number {
  return at - (at % pageBytes) + pageBytes
}
