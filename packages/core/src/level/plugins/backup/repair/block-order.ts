/**
 * A repair writes blocks topic by topic, but the commits and the label index need them in the order of their ids. So
 * this class keeps each block's ids, topic and labels in a temporary store, which sorts them. It also tells which ids
 * are free for placeholders.
 */
import { RecordReader, RecordWriter } from '../../../../contract/format/record.js'
import { trailingId } from '../../../store/keyspace.js'
import type { BatchWriter } from '../../../store/batch-writer.js'

/** Consecutive ids. */
export interface IdRange {
  readonly firstId: bigint
  readonly lastId: bigint
}

interface OrderedBlock extends IdRange {
  readonly topic: string
  /** The hashes of the types and tags of its events. */
  readonly hashes: Uint32Array
}

export class BlockOrder {
  readonly #scratch: BatchWriter

  constructor(scratch: BatchWriter) {
    this.#scratch = scratch
  }

  add(topic: string, ids: IdRange, hashes: Uint32Array = new Uint32Array(0)): Promise<void> {
    const value = new RecordWriter().id(ids.lastId).text(topic).words(hashes).seal()
    return this.#scratch.put(this.#keyOf(ids.firstId), value)
  }

  remove({ firstId }: IdRange): Promise<void> {
    return this.#scratch.add([{ type: 'del', key: this.#keyOf(firstId) }])
  }

  /** Yields all blocks in their order, or backwards from the last one that begins at or before an id. */
  async *blocks(backFrom?: bigint): AsyncGenerator<OrderedBlock, void, undefined> {
    await this.#scratch.flush()
    const { store } = this.#scratch
    const scan =
      backFrom === undefined
        ? store.scan(store.keyspaces.commits.range())
        : store.scan({ gte: this.#keyOf(0n), lte: this.#keyOf(backFrom) }, { reverse: true })
    for await (const [key, value] of scan) {
      const reader = new RecordReader(value)
      yield {
        firstId: trailingId(key),
        lastId: reader.id(),
        topic: reader.text(),
        hashes: reader.words(),
      }
    }
  }

  /** Yields the ids within some bounds that no block has, the highest first. */
  async *free({ firstId, lastId }: IdRange): AsyncGenerator<IdRange, void, undefined> {
    let highest = lastId
    for await (const block of this.blocks(lastId)) {
      if (block.lastId < firstId) break
      if (block.lastId < highest) yield { firstId: block.lastId + 1n, lastId: highest }
      highest = block.firstId - 1n
    }
    if (highest >= firstId) yield { firstId, lastId: highest }
  }

  #keyOf(firstId: bigint): Uint8Array {
    return this.#scratch.store.keyspaces.commits.idKey(firstId)
  }
}
