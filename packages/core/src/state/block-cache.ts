/**
 * Keeps blocks in memory that a query has found. Events of many orders or customers share a block,
 * so the next queries often need the same ones. Loads keep only outlines, if the store can read parts of a block.
 */
import type { ByteCache } from '../byte-cache.js'
import { Block } from '../format/block.js'
import { BlockOutline } from '../format/block-outline.js'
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
    const block = this.#cache.get(hashOfId(lastId))
    return block instanceof Block && block.lastId === lastId && block.topic === topic
      ? block
      : undefined
  }

  outline({ topic, lastId }: BlockName): BlockOutline | undefined {
    const outline = this.#cache.get(hashOfId(lastId))
    if (!(outline instanceof BlockOutline)) return undefined
    if (outline.lastId !== lastId || outline.topic !== topic) return undefined
    if (outline.copyIfBusy()) this.keepOutline(outline)
    return outline
  }

  /**
   * Takes note of a block that a load has read. An outline takes as long as the read, and up to a quarter of the
   * block's memory. If those of its topic would fill half the cache, only a second read is worth one.
   */
  wantsOutline({ lastId }: Block, topicBytes: number): boolean {
    return topicBytes <= 2 * this.#cache.bytesMax || this.#isReadAgain(lastId)
  }

  keepOutline(outline: BlockOutline): void {
    this.#cache.set(hashOfId(outline.lastId), outline, outline.capacity)
  }

  /** Takes note of a block that was read. Only a second read keeps a copy, so that single uses displace nothing. */
  note({ topic, lastId, bytes }: Block): void {
    if (!this.#isReadAgain(lastId)) return
    const copy = new Block(topic, new Uint8Array(bytes))
    copy.isShared = true
    this.#cache.set(hashOfId(lastId), copy, bytes.length * sizeFactor + bytesPerBlock)
  }

  /** The block was removed or replaced. */
  forget({ lastId }: BlockName): void {
    this.#changes++
    this.#cache.delete(hashOfId(lastId))
  }

  #isReadAgain(lastId: bigint): boolean {
    const key = hashOfId(lastId)
    const isKnown = this.#seen[key % seenMax] === key
    this.#seen[key % seenMax] = key
    return isKnown
  }
}
