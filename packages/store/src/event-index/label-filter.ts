/**
 * A Bloom filter of the labels in a run, which is a sorted file of the event index. Nearly every key of an append is new,
 * and its search would otherwise read a page of each run.
 * Only the process that has written a run has its filter.
 */

/** A filter takes a byte for each posting. Larger runs are few, and get none. */
const postingsMax = 2 ** 22

export class LabelFilter {
  readonly #words: Int32Array

  static for(postings: number): LabelFilter | undefined {
    return postings > postingsMax ? undefined : new LabelFilter(postings)
  }

  private constructor(postings: number) {
    this.#words = new Int32Array((postings >> 2) + 1)
  }

  add(label: number): void {
    this.#words[this.#wordIndexOf(label)]! |= bitsOf(label)
  }

  mayHave(label: number): boolean {
    return (bitsOf(label) & ~this.#words[this.#wordIndexOf(label)]!) === 0
  }

  /** Labels are hashes of 31 bits. They come in their order, and so fill one word after the other. */
  #wordIndexOf(label: number): number {
    return Math.floor(((label & 0x7fffffff) / 2 ** 31) * this.#words.length)
  }
}

/** A shift takes the lowest five bits of its count. */
function bitsOf(label: number): number {
  const hash = Math.imul(label, 0x9e3779b1)
  return (1 << (hash >>> 27)) | (1 << (hash >>> 22)) | (1 << (hash >>> 17)) | (1 << (hash >>> 12))
}
