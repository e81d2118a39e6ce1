/**
 * The labels (types and tags, as hashes) of the blocks of the last commits. They are in memory until a stored section
 * of the label index covers them.
 */
import type { BlockLabels } from './label-records.js'

export class RecentLabels {
  #hashes = new Uint32Array(1024)
  #count = 0
  /** The block of each label. */
  readonly #ids: bigint[] = []
  /** The blocks in their order. */
  readonly #blocks: bigint[] = []
  /** A linked list for each label: its last index in `#hashes`, and in `#before` the previous one for each index. */
  readonly #last = new Map<number, number>()
  #before = new Int32Array(0)
  /** Number of labels in `#last`. */
  #indexed = 0

  /** Number of labels. */
  get count(): number {
    return this.#count
  }

  get blockCount(): number {
    return this.#blocks.length
  }

  get lastId(): bigint | undefined {
    return this.#blocks.at(-1)
  }

  /** Adds a block, which comes after all others. */
  add({ id, hashes }: BlockLabels): void {
    const count = this.#count + hashes.length
    if (count > this.#hashes.length) {
      const larger = new Uint32Array(Math.max(this.#hashes.length * 2, count))
      larger.set(this.#hashes)
      this.#hashes = larger
    }
    this.#hashes.set(hashes, this.#count)
    this.#blocks.push(id)
    while (this.#ids.length < count) this.#ids.push(id)
    this.#count = count
  }

  /** The blocks with a label that end between two ids, in their order. */
  find(hash: number, after: bigint, before: bigint): bigint[] {
    this.#index()
    const ids: bigint[] = []
    for (let at = this.#last.get(hash | 0) ?? -1; at >= 0; at = this.#before[at]!) {
      const id = this.#ids[at]!
      if (id <= after) break
      if (id < before) ids.push(id)
    }
    return ids.reverse()
  }

  /** All labels, and the block of each. */
  all(): { hashes: Uint32Array; ids: BigUint64Array } {
    return { hashes: this.#hashes.slice(0, this.#count), ids: new BigUint64Array(this.#ids) }
  }

  /** Drops the blocks up to an id, because a section covers them now. */
  dropTo(lastId: bigint): void {
    const drop = (ids: bigint[]) => ids.splice(0, ids.findLastIndex((id) => id <= lastId) + 1)
    const from = drop(this.#ids).length
    drop(this.#blocks)
    // Keeps the memory, which the next commits need again.
    this.#hashes.copyWithin(0, from, this.#count)
    this.#count -= from
    this.#last.clear()
    this.#indexed = 0
  }

  /** Extends the linked lists. Only searches need them, so logs without queries do not pay for them. */
  #index(): void {
    if (this.#before.length < this.#count) {
      const larger = new Int32Array(this.#hashes.length)
      larger.set(this.#before)
      this.#before = larger
    }
    for (let at = this.#indexed; at < this.#count; at++) {
      // As a signed number, a key needs no memory of its own.
      const hash = this.#hashes[at]! | 0
      this.#before[at] = this.#last.get(hash) ?? -1
      this.#last.set(hash, at)
    }
    this.#indexed = this.#count
  }
}
