/** Unpacks Snappy, with which LevelDB compresses the blocks of its tables. */
import { Fields } from './fields.js'

/** Three bytes can stand for 64. */
const ratioMax = 22

/** Throws a RangeError if the bytes are not valid. */
export function uncompress(bytes: Buffer): Buffer {
  const fields = new Fields(bytes)
  const size = fields.varint()
  if (!(size <= bytes.length * ratioMax)) throw invalid()
  const result = Buffer.allocUnsafe(size)
  let at = 0
  while (fields.hasMore) {
    const tag = fields.fixed(1)
    const kind = tag & 3
    const rest = tag >> 2
    if (kind === 0) {
      const literal = fields.bytes(1 + (rest < 60 ? rest : fields.fixed(rest - 59)))
      result.set(literal, at)
      at += literal.length
      continue
    }
    const end = at + (kind === 1 ? 4 + (rest & 7) : 1 + rest)
    const distance =
      kind === 1 ? (rest >> 3) * 256 + fields.fixed(1) : fields.fixed(kind === 2 ? 2 : 4)
    if (distance === 0 || distance > at || end > size) throw invalid()
    // A copy may overlap with its own result.
    for (; at < end; at++) result[at] = result[at - distance]!
  }
  if (at !== size) throw invalid()
  return result
}

function invalid(): RangeError {
  return new RangeError('A compressed block is not valid')
}
