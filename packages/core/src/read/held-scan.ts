/** Reads the blocks of a short topic, which are in memory. */
import { BlockRange } from '../format/block-range.js'
import type { JoinedBlocks } from '../format/joined-blocks.js'
import type { TopicState } from '../state/topic-state.js'
import { type BlockScan, firstKeptId } from './topic-scan.js'

/** Number of blocks that `next` returns. */
const blocksAtATime = 100

export class HeldScan implements BlockScan {
  readonly #blocks: JoinedBlocks
  readonly #firstId: bigint
  readonly #lastId: bigint
  readonly #reverse: boolean
  /** The indexes of the blocks that are left: from `#from` to `#to`, which is excluded. */
  #from: number
  #to: number

  /** Reads the events from `id` on, or in reverse those up to `id`. */
  constructor(blocks: JoinedBlocks, state: TopicState, id: bigint, reverse: boolean) {
    const first = firstKeptId(state)
    this.#blocks = blocks
    this.#reverse = reverse
    this.#firstId = reverse || id < first ? first : id
    this.#lastId = reverse && id < state.lastId ? id : state.lastId
    this.#from = this.#firstId <= first ? 0 : blocks.indexOf(this.#firstId)
    this.#to = reverse ? Math.min(blocks.indexOf(id) + 1, blocks.length) : blocks.length
  }

  next(): Promise<BlockRange[]> {
    const ranges: BlockRange[] = []
    while (ranges.length < blocksAtATime && this.#from < this.#to) {
      const block = this.#blocks.at(this.#reverse ? --this.#to : this.#from++)
      const range = BlockRange.between(block, this.#firstId, this.#lastId)
      if (range.count > 0) ranges.push(range)
    }
    return Promise.resolve(ranges)
  }

  close(): Promise<void> {
    return Promise.resolve()
  }
}
