/**
 * A section of the label index tells which blocks in a range of commits have which labels (types and tags). Its
 * postings are pairs of a label's hash and a block's id. This distributes them over the section's parts by the first
 * bits of the hash, so that a search reads only one part.
 */
import { type Postings, rangeMark } from './label-records.js'
import { frequentBlocksMin, labelsPerPart } from './tuning.js'

/** The number of bits of a hash that select a part, so that parts have about the same size. */
export function partBitsFor(labels: number): number {
  return Math.max(Math.ceil(Math.log2(labels / labelsPerPart)), 0)
}

/** The part of a label in a section with so many `partBits`. */
export function partOf(hash: number, partBits: number): number {
  return partBits === 0 ? 0 : hash >>> (32 - partBits)
}

/**
 * Distributes labels over parts by `bits` of their hash, after the first `skipped` ones, which are
 * the same for all of them. Keeps the order within each part.
 */
export function distribute({ hashes, ids }: Postings, skipped: number, bits: number): Postings[] {
  if (bits === 0) return [{ hashes, ids }]
  const { length } = hashes
  const shift = 32 - bits
  const next = new Int32Array(2 ** bits + 1)
  for (let index = 0; index < length; index++) next[1 + ((hashes[index]! << skipped) >>> shift)]!++
  for (let part = 1; part < next.length; part++) next[part]! += next[part - 1]!
  const sorted = { hashes: new Uint32Array(length), ids: new BigUint64Array(length) }
  const parts = Array.from({ length: 2 ** bits }, (_, part) => ({
    hashes: sorted.hashes.subarray(next[part], next[part + 1]),
    ids: sorted.ids.subarray(next[part], next[part + 1]),
  }))
  scatter({ hashes, ids }, sorted, next, skipped, shift)
  return parts
}

/** Copies each label to the next free slot of its part. */
function scatter(
  from: Postings,
  to: Postings,
  next: Int32Array,
  skipped: number,
  shift: number,
): void {
  // As small integers, the numbers need no memory of their own on the way.
  const [hashes, ids] = [wordsOf(from.hashes), wordsOf(from.ids)]
  const [newHashes, newIds] = [wordsOf(to.hashes), wordsOf(to.ids)]
  for (let index = 0; index < hashes.length; index++) {
    const hash = hashes[index]!
    const at = next[(hash << skipped) >>> shift]!++
    newHashes[at] = hash
    newIds[2 * at] = ids[2 * index]!
    newIds[2 * at + 1] = ids[2 * index + 1]!
  }
}

function wordsOf({ buffer, byteOffset, byteLength }: ArrayBufferView): Int32Array {
  return new Int32Array(buffer, byteOffset, byteLength / 4)
}

/** Joins the labels of several sections, which are in the order of the log. */
export function joined(all: readonly Postings[]): Postings {
  const count = all.reduce((sum, { hashes }) => sum + hashes.length, 0)
  const hashes = new Uint32Array(count)
  const ids = new BigUint64Array(count)
  let at = 0
  for (const one of all) {
    hashes.set(one.hashes, at)
    ids.set(one.ids, at)
    at += one.hashes.length
  }
  return { hashes, ids }
}

/**
 * Replaces the blocks of each label that a large share of all blocks has by their range: a reader
 * then reads the log from the first to the last of them. Such a pair of ids comes last, and has the bit `rangeMark`.
 */
export function withoutFrequent(postings: Postings, blocks: number): Postings {
  const { hashes, ids } = postings
  const most = Math.max(blocks / 8, frequentBlocksMin)
  // Only a part that is much larger than others can have such a label.
  if (hashes.length <= most) return postings
  const counts = new Map<number, number>()
  const words = wordsOf(hashes)
  for (let at = 0; at < words.length; at++)
    counts.set(words[at]!, (counts.get(words[at]!) ?? 0) + 1)
  /** For each frequent label, the indexes of its first and its last block. */
  const ranges = new Map<number, { first: number; last: number }>()
  const kept: number[] = []
  for (let at = 0; at < words.length; at++) {
    const hash = words[at]!
    const range = ranges.get(hash)
    if (range !== undefined) range.last = at
    else if (counts.get(hash)! > most) ranges.set(hash, { first: at, last: at })
    else kept.push(at)
  }
  if (ranges.size === 0) return postings
  const singles = kept.length
  for (const { first, last } of ranges.values()) kept.push(first, last)
  return {
    hashes: Uint32Array.from(kept, (at) => hashes[at]!),
    ids: BigUint64Array.from(kept, (at, index) =>
      index < singles ? ids[at]! : ids[at]! | rangeMark,
    ),
  }
}
