/**
 * Memory for one block at a time, for a reader that keeps few of its events. New memory for each block would cost more
 * than to read and verify it, mostly in garbage collections. The reader gets excerpts, which are blocks with one event.
 */
import { Block, blockOffsets, checksumOfBlock, viewOf } from '../../contract/format/block.js'
import { BlockRange } from '../../contract/format/block-range.js'
import { putUint32LittleEndian } from '../../contract/format/fixed-integers.js'
import { EventWalk } from '../format/event-excerpts.js'
import { bufferedBlockBytesMax, cachedBlockBytesMax, excerptedShareMax } from './tuning.js'

export class BlockBuffer {
  readonly #walk = new EventWalk()
  #memory: { readonly block: Uint8Array; readonly excerpt: Uint8Array } | undefined
  #lent: Uint8Array | undefined

  /** Bytes for a block, which are valid until the next call. Undefined if the block should get its own. */
  lend(length: number): Uint8Array | undefined {
    if (length <= cachedBlockBytesMax || length > bufferedBlockBytesMax) return undefined
    this.#memory ??= {
      block: new Uint8Array(bufferedBlockBytesMax),
      // An excerpt may repeat a tag that its block has once.
      excerpt: new Uint8Array(2 * bufferedBlockBytesMax),
    }
    return (this.#lent = viewOf(this.#memory.block, 0, length))
  }

  /** The events that a query has matched in a verified block, in ascending ranges that outlast the next `lend`. */
  keep(range: BlockRange): BlockRange[] {
    const { block, from, to, picked, count } = range
    if (block.bytes !== this.#lent) return [range]
    if (count > block.count * excerptedShareMax)
      return [new BlockRange(new Block(block.topic, block.bytes.slice()), from, to, picked)]
    this.#walk.begin(block.bytes)
    const ranges: BlockRange[] = []
    for (let at = 0; at < count; at++)
      ranges.push(new BlockRange(this.#excerptOf(block, picked?.[at] ?? from + at), 0, 1))
    return ranges
  }

  #excerptOf(block: Block, index: number): Block {
    const { excerpt } = this.#memory!
    this.#walk.seek(index)
    const bytes = excerpt.slice(0, this.#walk.write(block.idAt(index), 0, excerpt, 0))
    // A server sends a block as it is, and its client verifies it.
    putUint32LittleEndian(bytes, blockOffsets.checksumAt, checksumOfBlock(bytes))
    return new Block(block.topic, bytes)
  }
}
