/**
 * Decides how many small blocks become few larger ones. This code reads and writes nothing.
 *
 * A *block* has consecutive events of one topic, under the key of its last id. A *commit* is an entry that lists the
 * *names* of the blocks of one write, each a topic and a last id. A merged block stays within one interval of the time
 * index, and takes the key of its last part.
 */
import { type Block, blockHeaderBytes } from '../../../contract/format/block.js'
import { encodeEvents } from '../../../contract/format/block-parts.js'
import { type BlockName, encodeCommit } from '../../format/commit-record.js'
import { intervalStart } from '../../format/time-index-entry.js'
import { encodeIds } from '../../../contract/format/merged-ids.js'
import { blockBytesMax, labelledBlockBytesMax } from '../../append/tuning.js'
import { mergedBlocksMin, mergedBytesMax, mergedNamesMax } from './tuning.js'
import { type Keyspaces, appendId } from '../../store/keyspace.js'
import type { StoreOperation } from '../../store/store.js'
import { replaceBlock } from './rewrites.js'

export interface StoredCommit {
  readonly id: bigint
  readonly names: readonly BlockName[]
}

/** The ids of a merged block are numbers from its first one on, which have 53 bits: 104 days. */
const spanMax = BigInt(Number.MAX_SAFE_INTEGER)

/** Consecutive small blocks of a topic, which become one block. */
interface Group {
  readonly blocks: Block[]
  /** All ids of the group are lower. */
  readonly endId: bigint
  bytes: number
  hasAttributes: boolean
}

/** Turns consecutive commits into one, whose blocks have the events of many. */
export class MergePlan {
  readonly #small: ReadonlyMap<BlockName, Block>
  readonly #intervalNs: bigint
  readonly #commits: bigint[] = []
  readonly #groups: Group[] = []
  /** The groups that the next block of their topic may join. */
  readonly #open = new Map<string, Group>()
  /** Blocks that stay as they are. */
  readonly #others: BlockName[] = []
  #bytes = 0

  constructor(small: ReadonlyMap<BlockName, Block>, intervalNs: bigint) {
    this.#small = small
    this.#intervalNs = intervalNs
  }

  get isFull(): boolean {
    return (
      this.#groups.length + this.#others.length >= mergedNamesMax || this.#bytes >= mergedBytesMax
    )
  }

  add({ id, names }: StoredCommit): void {
    this.#commits.push(id)
    for (const name of names) {
      const block = this.#small.get(name)
      if (block !== undefined) this.#addBlock(block)
      else {
        this.#open.delete(name.topic)
        this.#others.push(name)
      }
    }
  }

  /** Empty if a merge is not worth its writes. */
  operations({ events: keys, commits }: Keyspaces): StoreOperation[] {
    if (this.#groups.every(({ blocks }) => blocks.length < mergedBlocksMin)) return []
    const operations: StoreOperation[] = []
    const names = [...this.#others]
    const all = [...names, ...this.#groups.map(({ blocks }) => blocks[0]!)]
    // With several topics, the ids of the merged blocks interleave.
    const overlap = all.some(({ topic }) => topic !== all[0]!.topic)
    for (const { blocks, hasAttributes } of this.#groups) {
      const { topic, lastId } = blocks.at(-1)!
      if (blocks.length === 1) {
        names.push({ topic, lastId })
        continue
      }
      const prefix = keys.topicPrefix(topic)
      for (const block of blocks.slice(0, -1)) {
        operations.push({ type: 'del', key: appendId(prefix, block.lastId) })
      }
      const events = blocks.flatMap((block) => block.events())
      const value = encodeEvents(events, { isMerged: true })
      operations.push(replaceBlock(appendId(prefix, lastId), value))
      const ids = encodeIds(overlap && hasAttributes ? events.map(({ id }) => id) : [])
      names.push({ topic, lastId, merged: { firstId: events[0]!.id, ids } })
    }
    for (const id of this.#commits.slice(0, -1))
      operations.push({ type: 'del', key: commits.idKey(id) })
    names.sort((one, other) => (one.lastId < other.lastId ? -1 : 1))
    const key = commits.idKey(this.#commits.at(-1)!)
    operations.push({ type: 'put', key, value: encodeCommit(names) })
    return operations
  }

  #addBlock(block: Block): void {
    const { topic, firstId, hasAttributes } = block
    const bytes = block.bytes.length - blockHeaderBytes + block.count
    let group = this.#open.get(topic)
    if (group === undefined || !fits(group, block, bytes)) {
      const intervalEnd = intervalStart(firstId, this.#intervalNs) + this.#intervalNs
      const endId = intervalEnd - firstId < spanMax ? intervalEnd : firstId + spanMax
      group = { blocks: [], endId, bytes: 0, hasAttributes }
      this.#groups.push(group)
      this.#open.set(topic, group)
    }
    group.blocks.push(block)
    group.hasAttributes ||= hasAttributes
    group.bytes += bytes
    this.#bytes += bytes
  }
}

function fits(group: Group, block: Block, bytes: number): boolean {
  const bytesMax =
    group.hasAttributes || block.hasAttributes ? labelledBlockBytesMax : blockBytesMax
  return (
    group.bytes + bytes <= bytesMax &&
    block.lastId < group.endId &&
    // A merge must not hide that a block is missing.
    block.firstSequence === group.blocks.at(-1)!.lastSequence + 1
  )
}
