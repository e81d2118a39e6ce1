/**
 * Tells which blocks a commit has. A damaged `commits` entry costs no event: the keys of the blocks
 * tell the same, at the price of one search in each topic.
 */
import type { Block } from '../../contract/format/block.js'
import { type BlockName, decodeCommit } from '../format/commit-record.js'
import { encodeIds, hasDistance } from '../../contract/format/merged-ids.js'
import type { DatabaseSnapshot } from './database.js'
import { appendId, trailingId } from './keyspace.js'
import type { Store } from './store.js'
import type { StoreEntry } from './store-scan.js'
import { blockAt, decoded } from './stored-entry.js'

export interface CommitBlock extends BlockName {
  /** True if both the commit and the block are damaged, so that nothing tells the block's ids. */
  hasUnknownIds?: boolean
}

/** Returns the blocks in the order of their last ids. Only a damaged entry needs a promise. */
export function blocksOfCommit(
  store: Store,
  [key, value]: StoreEntry,
  snapshot?: DatabaseSnapshot,
): CommitBlock[] | Promise<CommitBlock[]> {
  const names = decoded(() => decodeCommit(value))
  return names instanceof Error ? searchBlocks(store, trailingId(key), snapshot) : names
}

/**
 * The block of a commit that has the event with this id. The label index gives such ids: each was the last one of a
 * block, which may have been merged into a larger one since.
 */
export function blockContaining(id: bigint, blocks: readonly CommitBlock[]): BlockName | undefined {
  const around = blocks.filter(
    ({ lastId, merged }) => lastId >= id && (merged?.firstId ?? lastId) <= id,
  )
  if (around.length === 1) return around[0]
  return around.find(({ lastId, merged, hasUnknownIds }) => {
    if (lastId === id) return true
    return hasUnknownIds !== true && hasDistance(merged!.ids, Number(id - merged!.firstId))
  })
}

/** The lowest id that an event can have in the commit that contains this id. */
export async function commitStart(
  store: Store,
  id: bigint,
  snapshot?: DatabaseSnapshot,
): Promise<bigint> {
  const { commits } = store.keyspaces
  const range = { gte: commits.prefix, lt: commits.idKey(id) }
  const before = await store.first(range, { reverse: true, snapshot })
  return before === undefined ? 0n : trailingId(before[0]) + 1n
}

async function searchBlocks(
  store: Store,
  commitId: bigint,
  snapshot: DatabaseSnapshot | undefined,
): Promise<CommitBlock[]> {
  const { topics, events } = store.keyspaces
  const firstId = await commitStart(store, commitId, snapshot)
  const unknown = { merged: { firstId, ids: encodeIds([]) }, hasUnknownIds: true }
  const names: CommitBlock[] = []
  for await (const [topicKey] of store.scan(topics.range(), { keysOnly: true, snapshot })) {
    const topic = topics.text(topicKey)
    const prefix = events.topicPrefix(topic)
    const range = { gte: appendId(prefix, firstId), lte: appendId(prefix, commitId) }
    for await (const [key, value] of store.scan(range, { snapshot })) {
      const block = blockAt(topic, key, value)
      const ids = block instanceof Error ? unknown : mergedIdsOf(block)
      names.push({ topic, lastId: trailingId(key), ...ids })
    }
  }
  return names.sort((one, other) => (one.lastId < other.lastId ? -1 : 1))
}

function mergedIdsOf(block: Block): Pick<BlockName, 'merged'> {
  if (!block.isMerged) return {}
  return { merged: { firstId: block.firstId, ids: encodeIds(block.events().map(({ id }) => id)) } }
}
