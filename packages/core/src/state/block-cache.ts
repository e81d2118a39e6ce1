/**
 * Keeps blocks in memory that a query has found. Events of many orders or customers share a block,
 * so the next queries often need the same ones.
 */
import type { ByteCache } from '../byte-cache.js'
import { Block } from '../format/block.js'
import type { BlockName } from '../format/commit-record.js'
import { hashOfId } from '../format/fixed-integers.js'
import { BlockHolders } from './block-holders.js'

/** A block with an index of its tags takes about this many times its size, and some bytes more. */
const sizeFactor = 2
const bytesPerBlock = 600

const seenMax = 2048

export class BlockCache {
  readonly holders: BlockHolders
  #changes = 0
  readonly #cache: ByteCache
  /** The keys of blocks that were read lately. */
  readonly #seen = new Int32Array(seenMax)

  constructor(cache: ByteCache) {
    this.#cache = cache
    this.holders = new BlockHolders(cache)
  }

  /** Number of blocks that were removed or replaced. */
  get changes(): number {
    return this.#changes
  }

  get({ topic, lastId }: BlockName): Block | undefined {
    const block = this.#cache.get(hashOfId(lastId)) as Block | undefined
    return block?.lastId === lastId && block.topic === topic ? block : undefined
  }

  /** Takes note of a block that was read. Only a second read keeps a copy, so that single uses displace nothing. */
  note({ topic, lastId, bytes }: Block): void {
    const key = hashOfId(lastId)
    const isReadAgain = this.#seen[key % seenMax] === key
    this.#seen[key % seenMax] = key
    if (!isReadAgain) return
    const copy = new Block(topic, new Uint8Array(bytes))
    copy.isShared = true
    this.#cache.set(key, copy, bytes.length * sizeFactor + bytesPerBlock)
  }

  /** The block was removed or replaced. */
  forget({ lastId }: BlockName): void {
    this.#changes++
    this.#cache.delete(hashOfId(lastId))
  }
}
