/**
 * The entries of a page with the feature `compact`. Each is stored as its difference from a guess: the entry before it,
 * with the next id. A byte has a bit for each word that differs, and the differences follow as signed varints. Most
 * entries then take 4 to 8 bytes instead of 24.
 */
import { RecordError } from '../../contract/format/record.js'
import { timePageEntries } from '../tuning.js'

export const entryWords = 6

/** The lower half of the id. */
const risingWord = 4
const varintBytesMax = 5

const packed = new Uint8Array(timePageEntries * (1 + entryWords * varintBytesMax))

/** The result is valid until the next call. */
export function packEntries(words: Uint32Array): Uint8Array {
  let end = 0
  for (let at = 0; at < words.length; at += entryWords) {
    const flagsAt = end++
    let flags = 0
    for (let word = 0; word < entryWords; word++) {
      const before = at === 0 ? 0 : words[at + word - entryWords]!
      const difference = (words[at + word]! - before - (word === risingWord ? 1 : 0)) | 0
      if (difference === 0) continue
      flags |= 1 << word
      let rest = (difference << 1) ^ (difference >> 31)
      for (; (rest & ~0x7f) !== 0; rest >>>= 7) packed[end++] = rest | 0x80
      packed[end++] = rest
    }
    packed[flagsAt] = flags
  }
  return packed.subarray(0, end)
}

/** Throws RecordError unless the bytes have exactly so many entries. */
export function unpackEntries(bytes: Uint8Array, count: number): Uint32Array {
  if (count > timePageEntries) throw new RecordError('it has too many entries')
  const words = new Int32Array(count * entryWords)
  let from = 0
  for (let at = 0; at < words.length; at += entryWords) {
    if (at > 0)
      for (let word = at; word < at + entryWords; word++) words[word] = words[word - entryWords]!
    words[at + risingWord]!++
    for (let flags = bytes[from++]!, word = at; flags > 0; flags >>= 1, word++) {
      if ((flags & 1) === 0) continue
      let value = 0
      for (let shift = 0, part = 0x80; part >= 0x80; shift += 7) {
        part = bytes[from++]!
        value |= (part & 0x7f) << shift
      }
      words[word]! += (value >>> 1) ^ -(value & 1)
    }
  }
  if (from !== bytes.length) throw new RecordError('its entries do not fit their number')
  return new Uint32Array(words.buffer)
}
