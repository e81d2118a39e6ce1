/** Decodes the entries in LevelDB's logs and tables. All functions throw a RangeError for invalid bytes. */
import { Fields } from './fields.js'

/** One version of a key. The one with the highest sequence counts. */
export interface LevelEntry {
  readonly key: Buffer
  /** Undefined for a deletion. */
  readonly value: Buffer | undefined
  readonly sequence: number
}

/** In tables, a type of 1 byte and a sequence of 7 follow each key. */
export const suffixBytes = 8
const put = 1

/** The entries in a record of a write-ahead log. */
export function entriesOfBatch(record: Buffer): LevelEntry[] {
  const first = Number(record.readBigUInt64LE(0))
  const fields = new Fields(record.subarray(12))
  const entries: LevelEntry[] = []
  while (fields.hasMore) {
    const type = fields.fixed(1)
    const key = fields.bytes()
    const value = type === put ? fields.bytes() : undefined
    entries.push({ key, value, sequence: first + entries.length })
  }
  return entries
}

/** The entries in the unpacked content of a data block. */
export function entriesOfBlock(content: Buffer): LevelEntry[] {
  return pairsOfBlock(content).map(([key, value]) => ({
    key: userKey(key),
    value: key.readUInt8(key.length - suffixBytes) === put ? value : undefined,
    sequence: sequenceOf(key),
  }))
}

/** The keys and values of any block. Each key stores only how it differs from the one before. */
export function pairsOfBlock(content: Buffer): [key: Buffer, value: Buffer][] {
  const end = content.length - 4 * (1 + content.readUInt32LE(content.length - 4))
  if (end < 0) throw new RangeError('A block is shorter than its list of restart points')
  const fields = new Fields(content.subarray(0, end))
  const pairs: [Buffer, Buffer][] = []
  let key: Buffer = Buffer.alloc(0)
  while (fields.hasMore) {
    const shared = fields.varint()
    const own = fields.varint()
    const length = fields.varint()
    const rest = fields.bytes(own)
    key = shared === 0 ? rest : Buffer.concat([key.subarray(0, shared), rest])
    pairs.push([key, fields.bytes(length)])
  }
  return pairs
}

export function sequenceOf(key: Buffer): number {
  return key.readUIntLE(key.length - suffixBytes + 1, 6)
}

/** A key of a table without its type and sequence. */
export function userKey(key: Buffer): Buffer {
  return key.subarray(0, -suffixBytes)
}
