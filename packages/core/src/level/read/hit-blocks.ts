/**
 * Turns the hits of the store's event index into verified events. A hit has the ids of an event and of its block. It
 * may also have bytes: those of the block, or an excerpt, which is a block with only that event. If a hit has no intact
 * bytes, this reads the block by its key.
 */
import { Block } from '../../contract/format/block.js'
import { BlockError } from '../../contract/format/block-error.js'
import { BlockRange } from '../../contract/format/block-range.js'
import type { BlockName } from '../format/commit-record.js'
import { mapped } from '../../contract/support/mapped.js'
import { matchedBlocksAtATime, namedTopicsMax } from './tuning.js'
import { type TopicFilter, matches } from '../state/recent.js'
import { blocksOfCommit } from '../store/commit-blocks.js'
import type { Hit } from '../store/event-index.js'
import type { Store } from '../store/store.js'

export interface HitRanges {
  readonly ranges: BlockRange[]
  /** The number of hits that these ranges cover. */
  readonly count: number
  /** The number of hits that were left out, because they belong to other topics. */
  readonly passed: number
  readonly unreadable?: UnreadableBlock
}

/** The block of the next hit, if it is damaged or gone, or is not the version that the index has. */
export interface UnreadableBlock {
  /** Undefined if no commit names the block. */
  readonly topic: string | undefined
  readonly lastId: bigint
  /** The id of a hit that could not be read. */
  readonly hitId: bigint
}

/** Consecutive hits that one block serves. */
interface HitGroup {
  readonly topic: string
  readonly first: Hit
  last: Hit
  /** The number of hits before it. */
  readonly at: number
  block: Block | undefined
  /** The number of its key among those that are read; -1 if the hit had the block. */
  readonly key: number
}

export class HitBlocks {
  /** The event index knows topics only by their codes. A code means the same name for ever. */
  readonly #topics = new Map<bigint, string>()

  /** Takes the first hits, or all. With `areBlocks`, each stands for its whole block. */
  read(
    store: Store,
    hits: readonly Hit[],
    filter: TopicFilter,
    areBlocks: boolean,
  ): HitRanges | Promise<HitRanges> {
    const groups: HitGroup[] = []
    const names: BlockName[] = []
    let count = 0
    let passed = 0
    for (; count < hits.length; count++) {
      const hit = hits[count]!
      const topic = typeof filter === 'string' ? filter : this.#topics.get(hit.topicCode)
      if (topic === undefined && count > 0) break
      if (topic === undefined) return this.#readNamed(store, hits, filter, areBlocks)
      if (!matches(filter, topic)) {
        passed++
        continue
      }
      const before = groups[groups.length - 1]
      if (before?.block === undefined && before?.last.blockId === hit.blockId) {
        before.last = hit
        continue
      }
      const block = blockOf(topic, hit.bytes, hit.blockId, hit.id)
      // The events of merged blocks of several topics interleave.
      let key = block === undefined && topic !== filter ? indexOfBlock(names, hit.blockId) : -1
      if (block === undefined && key < 0) {
        if (names.length === matchedBlocksAtATime) break
        key = names.push({ topic, lastId: hit.blockId }) - 1
      }
      groups.push({ topic, first: hit, last: hit, at: count, block, key })
    }
    if (names.length === 0) return rangesOf(groups, count, passed, areBlocks)
    const keys = store.keyspaces.events.blockKeys(names)
    const take = (values: readonly (Uint8Array | undefined)[]): HitRanges => {
      const blocks = mapped(names, ({ topic, lastId }, at) => blockOf(topic, values[at], lastId))
      for (const group of groups) if (group.key >= 0) group.block = blocks[group.key]
      return rangesOf(groups, count, passed, areBlocks)
    }
    const values = store.getNow(keys)
    return values === undefined ? store.getMany(keys).then(take) : take(values)
  }

  /** Learns the topics of the first hits from their commits. */
  async #readNamed(
    store: Store,
    hits: readonly Hit[],
    filter: TopicFilter,
    areBlocks: boolean,
  ): Promise<HitRanges> {
    const unknown = new Map<bigint, bigint>()
    for (const { topicCode, blockId } of hits) {
      if (unknown.size === matchedBlocksAtATime) break
      if (!this.#topics.has(topicCode) && !unknown.has(topicCode)) unknown.set(topicCode, blockId)
    }
    const topics = await Promise.all(Array.from(unknown.values(), (id) => topicOf(store, id)))
    if (this.#topics.size + unknown.size > namedTopicsMax) this.#topics.clear()
    for (const [at, code] of [...unknown.keys()].entries())
      if (topics[at] !== undefined) this.#topics.set(code, topics[at])
    const { topicCode, id: hitId, blockId: lastId } = hits[0]!
    if (this.#topics.has(topicCode)) return this.read(store, hits, filter, areBlocks)
    return { ranges: [], count: 0, passed: 0, unreadable: { topic: undefined, lastId, hitId } }
  }
}

async function topicOf(store: Store, blockId: bigint): Promise<string | undefined> {
  const { commits } = store.keyspaces
  const key = commits.idKey(blockId)
  // Only a block that is not the last one of its commit needs a search.
  const value = await store.get(key)
  const entry = value ? [key, value] : await store.first({ ...commits.range(), gte: key })
  const names = entry && (await blocksOfCommit(store, entry as [Uint8Array, Uint8Array]))
  return names?.find(({ lastId }) => lastId === blockId)?.topic
}

function indexOfBlock(names: readonly BlockName[], id: bigint): number {
  return names.findIndex(({ lastId }) => lastId === id)
}

/** Undefined unless the bytes are intact, and end with the block or with the event of an excerpt. */
function blockOf(
  topic: string,
  bytes: Uint8Array | undefined,
  lastId: bigint,
  excerptId = lastId,
): Block | undefined {
  if (bytes === undefined) return undefined
  try {
    const block = Block.decode(topic, bytes)
    return block.lastId === excerptId || block.lastId === lastId ? block : undefined
  } catch (error) {
    if (error instanceof BlockError) return undefined
    throw error
  }
}

function rangesOf(
  groups: readonly HitGroup[],
  count: number,
  passed: number,
  areBlocks: boolean,
): HitRanges {
  const ranges: BlockRange[] = []
  for (const { topic, first, last, at, block } of groups) {
    const [low, high] = first.id < last.id ? [first.id, last.id] : [last.id, first.id]
    if (block === undefined || !isIndexedVersion(block, low, areBlocks ? first.length : undefined))
      return { ranges, count: at, passed, unreadable: { topic, lastId: first.blockId, hitId: low } }
    const isWhole = areBlocks || (block.count === 1 && block.firstId === low)
    const range = isWhole
      ? new BlockRange(block, 0, block.count)
      : BlockRange.between(block, low, high)
    if (range.count > 0) ranges.push(range)
  }
  return { ranges, count, passed }
}

/**
 * A key can have another version of its block than the index has found. A trim may have shortened the block since the
 * search. Or a damaged table hides a merged block, and LevelDB returns the small block that had the key before.
 */
function isIndexedVersion(block: Block, lowestId: bigint, length = block.bytes.length): boolean {
  return block.firstId <= lowestId && block.bytes.length === length
}
