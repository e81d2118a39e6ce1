/**
 * Reads the events that the label index has found. The index knows a block by the id of its last event, also
 * after the block has become a part of a merged one.
 */
import type { Block } from '../format/block.js'
import { BlockRange } from '../format/block-range.js'
import type { BlockName } from '../format/commit-record.js'
import { hasDistance } from '../format/merged-ids.js'
import type { BlockCache } from '../state/block-cache.js'
import { type TopicFilter, matches } from '../state/recent.js'
import { appendId, compareBytes } from '../store/keyspace.js'
import type { Store } from '../store/store.js'
import { blockAt } from '../store/stored-entry.js'
import { type CommitBlock, blocksOfCommit } from '../store/commit-blocks.js'

interface LabelledContext {
  store: Store
  cache: BlockCache
  filter: TopicFilter
}

/**
 * Returns the events of the blocks that ended with these ids, without those of other topics and removed ones.
 * A part of a merged block may begin with some earlier events, but no other event lies within it. A
 * damaged or missing block comes as its name.
 */
export async function labelledBlocks(
  context: LabelledContext,
  ids: readonly bigint[],
): Promise<(BlockRange | BlockName)[]> {
  const { filter } = context
  const found = new Map<bigint, BlockRange | BlockName>()
  const names =
    typeof filter === 'string'
      ? new Map(ids.map((lastId) => [lastId, { topic: filter, lastId }]))
      : await namesOf(context, ids)
  let unread = await read(context, names, found)
  // The others may have been merged or removed, even after their commit was read.
  while (unread.size > 0) {
    const renamed = new Map<bigint, BlockName>()
    for (const [id, name] of await namesOf(context, [...unread.keys()])) {
      if (name.lastId === unread.get(id)!.lastId) found.set(id, name)
      else renamed.set(id, name)
    }
    unread = await read(context, renamed, found)
  }
  return ids.flatMap((id) => found.get(id) ?? [])
}

/** Returns the names of the blocks that it could not read. */
async function read(
  { store, cache }: LabelledContext,
  names: ReadonlyMap<bigint, BlockName>,
  found: Map<bigint, BlockRange | BlockName>,
): Promise<Map<bigint, BlockName>> {
  const { events } = store.keyspaces
  const blocks = await cache.load([...new Set(names.values())], async (missing) => {
    const keys = missing.map(({ topic, lastId }) => appendId(events.topicPrefix(topic), lastId))
    const values = await store.getMany(keys)
    return values.map((value, at) => {
      const block = value && blockAt(missing[at]!.topic, keys[at]!, value)
      return block instanceof Error ? undefined : block
    })
  })
  const byId = new Map<bigint, Block>(blocks.map((block) => [block.lastId, block]))
  const unread = new Map<bigint, BlockName>()
  for (const [id, name] of names) {
    const block = byId.get(name.lastId)
    if (block === undefined) {
      unread.set(id, name)
      continue
    }
    const index = block.indexOf(id)
    if (block.idAt(index) !== id) continue
    found.set(id, new BlockRange(block, block.consecutiveFrom(index), index + 1))
  }
  return unread
}

/** Finds the blocks that have these events, as the commits tell. */
async function namesOf(
  { store, filter }: LabelledContext,
  ids: readonly bigint[],
): Promise<Map<bigint, BlockName>> {
  const { commits } = store.keyspaces
  const entries = await Promise.all(
    ids.map((id) => store.first({ ...commits.range(), gte: commits.idKey(id) })),
  )
  const names = new Map<bigint, BlockName>()
  let last: { value: Uint8Array; blocks: CommitBlock[] } | undefined
  for (const [index, id] of ids.entries()) {
    const [key, value] = entries[index] ?? []
    if (key === undefined || value === undefined) continue
    if (last === undefined || value.length === 0 || compareBytes(last.value, value) !== 0) {
      last = { value, blocks: await blocksOfCommit(store, [key, value]) }
    }
    const name =
      holderOf(id, last.blocks) ??
      last.blocks.find(({ hasUnknownIds, topic, lastId }) => {
        return hasUnknownIds === true && lastId >= id && matches(filter, topic)
      })
    if (name !== undefined && matches(filter, name.topic)) names.set(id, name)
  }
  return names
}

function holderOf(id: bigint, blocks: readonly CommitBlock[]): BlockName | undefined {
  const around = blocks.filter(
    ({ lastId, merged }) => lastId >= id && (merged?.firstId ?? lastId) <= id,
  )
  if (around.length === 1) return around[0]
  return around.find(({ lastId, merged, hasUnknownIds }) => {
    if (lastId === id) return true
    return hasUnknownIds !== true && hasDistance(merged!.ids, Number(id - merged!.firstId))
  })
}
