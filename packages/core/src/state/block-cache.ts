/**
 * Keeps blocks in memory that a query has found. Events of many orders or customers share a block,
 * so the next queries often need the same ones.
 */
import type { ByteCache } from '../byte-cache.js'
import type { Block } from '../format/block.js'
import type { BlockName } from '../format/commit-record.js'

/** A block with an index of its tags takes about this many times its size, and some bytes more. */
const sizeFactor = 2
const bytesPerBlock = 600

const seenMax = 2048

/** Blocks in the order of their names; undefined for those that do not exist. */
type FoundBlocks = readonly (Block | undefined)[]

export class BlockCache {
  readonly #cache: ByteCache
  /** Blocks that are being read and have not changed since. */
  readonly #loading = new Map<string, Promise<Block | undefined>>()
  /** Blocks that were read lately. Only a second read keeps one, so that single uses displace nothing. */
  readonly #seen = new Set<string>()

  constructor(cache: ByteCache) {
    this.#cache = cache
  }

  /**
   * Returns the blocks with these names, if they exist. `read` reads those from the store that are not
   * in memory. Queries that need the same block at the same time share one read.
   */
  async load(
    names: readonly BlockName[],
    read: (missing: readonly BlockName[]) => Promise<FoundBlocks>,
  ): Promise<Block[]> {
    const keys = names.map(keyOf)
    const known = keys.map((key) => this.#cache.get(key) as Block | undefined)
    if (!known.includes(undefined)) return known as Block[]
    const missing = names.filter((_, index) => {
      return known[index] === undefined && !this.#loading.has(keys[index]!)
    })
    if (missing.length > 0) this.#load(missing, read(missing))
    const blocks = await Promise.all(
      keys.map(async (key, index) => known[index] ?? this.#loading.get(key)),
    )
    return blocks.filter((block) => block !== undefined)
  }

  /** The block was removed or replaced. */
  forget(name: BlockName): void {
    const key = keyOf(name)
    this.#loading.delete(key)
    this.#cache.delete(key)
  }

  #isReadAgain(key: string): boolean {
    if (this.#seen.delete(key)) return true
    if (this.#seen.size === seenMax) this.#seen.clear()
    this.#seen.add(key)
    return false
  }

  #load(names: readonly BlockName[], reading: Promise<FoundBlocks>): void {
    for (const [index, name] of names.entries()) {
      const key = keyOf(name)
      const loading = reading.then((blocks) => blocks[index])
      this.#loading.set(key, loading)
      const end = (block?: Block): void => {
        if (block !== undefined) block.isShared = true
        if (this.#loading.get(key) !== loading) return
        this.#loading.delete(key)
        if (block === undefined || !this.#isReadAgain(key)) return
        this.#cache.set(key, block, block.bytes.length * sizeFactor + bytesPerBlock)
      }
      // The caller that waits for the block gets the error.
      loading.then(end, () => {
        end()
      })
    }
  }
}

function keyOf({ topic, lastId }: BlockName): string {
  return `block:${topic}:${lastId}`
}
