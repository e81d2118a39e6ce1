/**
 * Reads the events that the label index, the index of types and tags, has found. The index knows a block by the id of
 * its last event, also after the block has become a part of a merged one. Mostly one point read finds it. Otherwise its
 * entry in `commits` has the name of the right block, which is its topic and its last id.
 */
import type { Block } from '../../contract/format/block.js'
import { BlockRange } from '../../contract/format/block-range.js'
import type { BlockName } from '../format/commit-record.js'
import { type TopicFilter, matches } from '../state/recent.js'
import { compareBytes } from '../store/keyspace.js'
import type { Store } from '../store/store.js'
import type { StoreEntry } from '../store/store-scan.js'
import { type CommitBlock, blocksOfCommit, blockContaining } from '../store/commit-blocks.js'
import { namedBlock } from '../store/stored-entry.js'

export interface LabelledContext {
  store: Store
  filter: TopicFilter
}

/** A damaged or missing block comes as its name. */
export type Labelled = BlockRange | BlockName

interface Wanted {
  readonly id: bigint
  /** The block that should have the event, and its content if it could be read. */
  name: BlockName | undefined
  block: Block | undefined
}

/**
 * Returns the events of the blocks that ended with these ids, without those of other topics and removed ones.
 * A part of a merged block may begin with some earlier events, but no other event lies within it.
 */
export async function labelledBlocks(
  context: LabelledContext,
  ids: readonly bigint[],
): Promise<Labelled[]> {
  const { filter } = context
  const all = ids.map((id): Wanted => {
    const name = typeof filter === 'string' ? { topic: filter, lastId: id } : undefined
    return { id, name, block: undefined }
  })
  await read(context, all)
  // The others may have been merged or removed, even after their commit was read.
  for (let left = all.filter(isUnread); left.length > 0; left = left.filter(isUnread)) {
    left = await lookUpNames(context, left)
    await read(context, left)
  }
  return rangesOf(all)
}

function rangesOf(all: readonly Wanted[]): Labelled[] {
  const found: Labelled[] = []
  for (const { id, name, block } of all) {
    const one = block === undefined ? name : rangeOf(block, id)
    if (one !== undefined) found.push(one)
  }
  return found
}

function isUnread({ id, block }: Wanted): boolean {
  return block === undefined || id < block.firstId
}

function rangeOf(block: Block, id: bigint): BlockRange | undefined {
  if (!block.isMerged && id === block.lastId) return new BlockRange(block, 0, block.count)
  const index = block.indexOf(id)
  if (block.idAt(index) !== id) return undefined
  return new BlockRange(block, block.consecutiveFrom(index), index + 1)
}

/** Events of a damaged or missing block get none. Those of one block share a read. */
async function read({ store }: LabelledContext, all: readonly Wanted[]): Promise<void> {
  const names = [
    ...new Map(all.flatMap(({ name }) => (name ? [[name.lastId, name]] : []))).values(),
  ]
  const keys = store.keyspaces.events.blockKeys(names)
  const values = await store.getMany(keys)
  const blocks = new Map(
    names.map((name, at) => [name.lastId, namedBlock(name, keys[at]!, values[at])]),
  )
  for (const wanted of all) {
    const block = wanted.name && blocks.get(wanted.name.lastId)
    wanted.block = block instanceof Error ? undefined : block
  }
}

/** Takes the names from the commits. Returns the events that are in another block than expected. */
async function lookUpNames(context: LabelledContext, all: readonly Wanted[]): Promise<Wanted[]> {
  const { store, filter } = context
  const entries = await commitsOf(store, all)
  const renamed: Wanted[] = []
  let last: { value: Uint8Array; blocks: CommitBlock[] } | undefined
  for (const [index, wanted] of all.entries()) {
    const entry = entries[index]
    if (entry && !(last?.value.length && compareBytes(last.value, entry[1]) === 0)) {
      last = { value: entry[1], blocks: await blocksOfCommit(store, entry) }
    }
    const name = entry && nameOf(wanted.id, last!.blocks, filter)
    if (name !== undefined && name.lastId !== wanted.name?.lastId) renamed.push(wanted)
    wanted.name = name
  }
  return renamed
}

/** Only a block that is not the last one of its commit needs a search. */
async function commitsOf(
  store: Store,
  all: readonly Wanted[],
): Promise<(StoreEntry | undefined)[]> {
  const { commits } = store.keyspaces
  const keys = all.map(({ id }) => commits.idKey(id))
  const values = await store.getMany(keys)
  return Promise.all(
    keys.map(async (key, at): Promise<StoreEntry | undefined> => {
      const value = values[at]
      return value === undefined ? store.first({ ...commits.range(), gte: key }) : [key, value]
    }),
  )
}

/** With `hasUnknownIds`, both the commit and the block are damaged, so that block may have had the event. */
function nameOf(
  id: bigint,
  blocks: readonly CommitBlock[],
  filter: TopicFilter,
): BlockName | undefined {
  const name =
    blockContaining(id, blocks) ??
    blocks.find(({ hasUnknownIds, topic, lastId }) => {
      return hasUnknownIds === true && lastId >= id && matches(filter, topic)
    })
  return name !== undefined && matches(filter, name.topic) ? name : undefined
}
