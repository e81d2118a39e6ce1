import { compareIds, field } from '../format/posting.js'

const digitBits = 11
const digitMask = 2 ** digitBits - 1

/** Returns the offsets in the order of their postings, and may change the given ones. */
export function sortPostings(words: Uint32Array, given: Int32Array): Int32Array {
  let sorted: Labelled = { offsets: given, labels: given.map((at) => words[at + field.label]!) }
  for (let shift = 0; shift < 32; shift += digitBits) sorted = sortByDigit(sorted, shift)
  const { offsets, labels } = sorted
  const compare = (one: number, other: number): number =>
    compareIds(words, one + field.id, words, other + field.id)
  for (let begin = 0, end = 1; begin < offsets.length; begin = end++) {
    // Only rewritten blocks and a build of the index bring ids out of order.
    let isOrdered = true
    for (; end < offsets.length && labels[end] === labels[begin]; end++)
      isOrdered &&= compare(offsets[end - 1]!, offsets[end]!) <= 0
    if (!isOrdered) offsets.subarray(begin, end).sort(compare)
  }
  return offsets
}

interface Labelled {
  readonly offsets: Int32Array
  readonly labels: Int32Array
}

/** One pass of a radix sort, which keeps the order of equal labels. */
function sortByDigit({ offsets, labels }: Labelled, shift: number): Labelled {
  const { length } = offsets
  const starts = new Int32Array(digitMask + 2)
  for (let at = 0; at < length; at++) starts[((labels[at]! >>> shift) & digitMask) + 1]!++
  for (let digit = 0; digit < digitMask; digit++) starts[digit + 1]! += starts[digit]!
  const sorted = { offsets: new Int32Array(length), labels: new Int32Array(length) }
  for (let at = 0; at < length; at++) {
    const to = starts[(labels[at]! >>> shift) & digitMask]!++
    sorted.offsets[to] = offsets[at]!
    sorted.labels[to] = labels[at]!
  }
  return sorted
}
