/**
 * How the feature `compact` stores rows of up to seven words. Each row is compared with a guess: the row before it, plus a
 * fixed step. A byte has a bit for each word that differs, and the differences follow as signed varints. So an entry of
 * a time list mostly takes 4 to 8 bytes instead of 24.
 */
import { RecordError } from '../../contract/format/record.js'

const varintBytesMax = 5

/** `step` has a number for each word of a row. */
export function packRows(words: Uint32Array, step: readonly number[]): Uint8Array {
  const width = step.length
  const packed = new Uint8Array(words.length / width + varintBytesMax * words.length)
  let end = 0
  for (let at = 0; at < words.length; at += width) {
    const flagsAt = end++
    let flags = 0
    for (let word = 0; word < width; word++) {
      const before = at === 0 ? 0 : words[at + word - width]!
      const difference = (words[at + word]! - before - step[word]!) | 0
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

/** Throws RecordError unless the bytes have exactly so many rows. */
export function unpackRows(bytes: Uint8Array, count: number, step: readonly number[]): Uint32Array {
  if (count > bytes.length) throw wrongCount()
  const width = step.length
  const words = new Int32Array(count * width)
  let from = 0
  for (let at = 0; at < words.length; at += width) {
    const flags = bytes[from++]!
    for (let word = 0; word < width; word++) {
      let value = 0
      for (let shift = 0, part = (flags << (7 - word)) & 0x80; part >= 0x80; shift += 7) {
        part = bytes[from++]!
        value |= (part & 0x7f) << shift
      }
      const before = at === 0 ? 0 : words[at + word - width]!
      words[at + word] = before + step[word]! + ((value >>> 1) ^ -(value & 1))
    }
  }
  if (from !== bytes.length) throw wrongCount()
  return new Uint32Array(words.buffer)
}

function wrongCount(): RecordError {
  return new RecordError('its entries do not fit their number')
}
