/** Distributes the labels of a section over its parts. */
import { type Postings, rangeMark } from './label-records.js'
import { frequentBlocksMin, labelsPerPart } from '../limits.js'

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

/** Copies each label to the next free place of its part. */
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
 * then reads the log from the first to the last of them.
 */
export function withoutFrequent(postings: Postings, blocks: number): Postings {
  const { hashes, ids } = postings
  const most = Math.max(blocks / 8, frequentBlocksMin)
  // Only a part that is much larger than others can have such a label.
  if (hashes.length <= most) return postings
  const counts = new Map<number, number>()
  for (const hash of hashes) counts.set(hash, (counts.get(hash) ?? 0) + 1)
  const frequent = new Set([...counts].filter(([, count]) => count > most).map(([hash]) => hash))
  if (frequent.size === 0) return postings
  const kept: [hash: number, id: bigint][] = []
  const ranges = new Map<number, { first: bigint; last: bigint }>()
  for (const [index, hash] of hashes.entries()) {
    const id = ids[index]!
    if (!frequent.has(hash)) {
      kept.push([hash, id])
      continue
    }
    const plain = id >= rangeMark ? id - rangeMark : id
    const range = ranges.get(hash)
    if (range === undefined) ranges.set(hash, { first: plain, last: plain })
    else range.last = plain
  }
  for (const [hash, { first, last }] of ranges) {
    kept.push([hash, first | rangeMark], [hash, last | rangeMark])
  }
  return {
    hashes: Uint32Array.from(kept, ([hash]) => hash),
    ids: BigUint64Array.from(kept, ([, id]) => id),
  }
}
