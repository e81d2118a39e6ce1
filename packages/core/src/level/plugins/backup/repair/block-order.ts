/** A rebuild writes blocks topic by topic. A temporary store sorts their names into the order of the log. */
import { RecordReader, RecordWriter } from '../../../../contract/format/record.js'
import { trailingId } from '../../../store/keyspace.js'
import type { BatchWriter } from '../../../store/batch-writer.js'

/** Consecutive ids. */
export interface IdRun {
  readonly firstId: bigint
  readonly lastId: bigint
}

interface OrderedBlock extends IdRun {
  readonly topic: string
  /** The labels of its events. */
  readonly hashes: Uint32Array
}

export class BlockOrder {
  readonly #scratch: BatchWriter

  constructor(scratch: BatchWriter) {
    this.#scratch = scratch
  }

  add(topic: string, run: IdRun, hashes: Uint32Array = new Uint32Array(0)): Promise<void> {
    const value = new RecordWriter().id(run.lastId).text(topic).words(hashes).seal()
    return this.#scratch.put(this.#keyOf(run.firstId), value)
  }

  remove({ firstId }: IdRun): Promise<void> {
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
  async *free({ firstId, lastId }: IdRun): AsyncGenerator<IdRun, void, undefined> {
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
