import { knownCommitsMax } from '../tuning.js'

/**
 * The ids of the commits that trims have edited, and that still list blocks. The next trim probably edits them again, and a
 * read by key costs a tenth of a search. They are only hints: a merge may have replaced a commit since.
 */
export class CommitKeys {
  /** They ascend. */
  readonly #ids: bigint[] = []

  /** The first known commit at or after the id of a block. */
  guess(blockId: bigint): bigint | undefined {
    return this.#ids[this.#indexOf(blockId)]
  }

  add(id: bigint): void {
    const at = this.#indexOf(id)
    if (this.#ids[at] === id) return
    if (this.#ids.length < knownCommitsMax) this.#ids.splice(at, 0, id)
    else this.#ids.length = 0
  }

  delete(id: bigint): void {
    const at = this.#indexOf(id)
    if (this.#ids[at] === id) this.#ids.splice(at, 1)
  }

  #indexOf(id: bigint): number {
    let [low, high] = [0, this.#ids.length]
    while (low < high) {
      const middle = (low + high) >>> 1
      if (this.#ids[middle]! < id) low = middle + 1
      else high = middle
    }
    return low
  }
}
