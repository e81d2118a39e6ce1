/**
 * Reads the events that the label index has found. The index knows a block by the id of its last event, also
 * after the block has become a part of a merged one. Mostly one point read finds it; otherwise its commit
 * tells where it is.
 */
import type { LogEvent } from '../api/log-event.js'
import type { CheckedQuery } from '../arguments/event-query.js'
import type { Block } from '../format/block.js'
import { BlockRange } from '../format/block-range.js'
import type { BlockName } from '../format/commit-record.js'
import type { BlockCache } from '../state/block-cache.js'
import { type TopicFilter, matches } from '../state/recent.js'
import { compareBytes } from '../store/keyspace.js'
import type { Store } from '../store/store.js'
import type { StoreEntry } from '../store/store-scan.js'
import { BlockReading, type Wanted } from './block-reading.js'
import { type CommitBlock, blocksOfCommit, holderOf } from '../store/commit-blocks.js'

export interface LabelledContext {
  store: Store
  cache: BlockCache
  filter: TopicFilter
}

/** A load reads one topic. */
export interface TopicContext extends LabelledContext {
  /** Payload bytes of its stored events. */
  topicBytes: number
}

/** A damaged or missing block comes as its name. */
export type Labelled = BlockRange | BlockName

/**
 * Returns the events of the blocks that ended with these ids, without those of other topics and removed ones.
 * A part of a merged block may begin with some earlier events, but no other event lies within it.
 */
export async function labelledBlocks(
  context: LabelledContext,
  ids: readonly bigint[],
): Promise<Labelled[]> {
  const all = guessNames(context, ids)
  await read(context, all)
  // The others may have been merged or removed, even after their commit was read.
  for (let left = all.filter(isUnread); left.length > 0; left = left.filter(isUnread)) {
    left = await rename(context, left)
    await read(context, left)
  }
  return rangesOf(all)
}

/**
 * The events of `labelledBlocks` that match. Their payloads are valid only until the next read. Undefined unless all
 * can be read at once.
 */
export function borrowedEvents(
  context: TopicContext,
  ids: readonly bigint[],
  query: CheckedQuery,
): LogEvent[] | undefined {
  const all = guessNames(context, ids)
  if (!borrow(context, all)) return undefined
  const events: LogEvent[] = []
  for (const { id, name, block, outline } of all) {
    const found = block
      ? (rangeOf(block, id)?.matching(query).events() ?? [])
      : outline!.matching(query, id)
    if (found === undefined) {
      // The store may have moved the block.
      context.cache.forget(name!)
      return undefined
    }
    for (const event of found) events.push(event)
  }
  return events
}

/** Finds an outline or a block for each event. Returns false if one is missing. */
function borrow(context: TopicContext, all: readonly Wanted[]): boolean {
  const { store, cache } = context
  const others: Wanted[] = []
  for (const wanted of all) {
    wanted.outline = wanted.name && cache.outline(wanted.name)
    if (wanted.outline === undefined || wanted.id < wanted.outline.firstId) others.push(wanted)
  }
  const reading = new BlockReading(context, others)
  // Also without keys: the store then takes back the memory that it has lent.
  const values = store.getNow(reading.keys, true)
  if (values === undefined) return false
  reading.take(values)
  if (others.some(isUnread)) return false
  reading.rememberOutlines(store, context.topicBytes)
  return true
}

function rangesOf(all: readonly Wanted[]): Labelled[] {
  const found: Labelled[] = []
  for (const { id, name, block } of all) {
    const one = block === undefined ? name : rangeOf(block, id)
    if (one !== undefined) found.push(one)
  }
  return found
}

function guessNames({ cache, filter }: LabelledContext, ids: readonly bigint[]): Wanted[] {
  const all: Wanted[] = []
  for (const id of ids) {
    let name = cache.holders.find(id)
    if (name !== undefined && !matches(filter, name.topic)) continue
    if (typeof filter === 'string') name ??= { topic: filter, lastId: id }
    all.push({ id, name, block: undefined, outline: undefined })
  }
  return all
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

async function read(context: LabelledContext, all: readonly Wanted[]): Promise<void> {
  const { store } = context
  const reading = new BlockReading(context, all)
  if (reading.keys.length === 0) return
  // Without a pause, queries that run at the same time find each other's blocks in the cache.
  reading.take(store.getNow(reading.keys) ?? (await store.getMany(reading.keys)))
  reading.remember()
}

/** Takes the names from the commits. Returns the events that are in another block than expected. */
async function rename(context: LabelledContext, all: readonly Wanted[]): Promise<Wanted[]> {
  const { store, cache, filter } = context
  const entries = await commitsOf(store, all)
  const renamed: Wanted[] = []
  let last: { value: Uint8Array; blocks: CommitBlock[] } | undefined
  for (const [index, wanted] of all.entries()) {
    const entry = entries[index]
    if (entry && !(last?.value.length && compareBytes(last.value, entry[1]) === 0)) {
      last = { value: entry[1], blocks: await blocksOfCommit(store, entry) }
      cache.holders.note(last.blocks)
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

function nameOf(
  id: bigint,
  blocks: readonly CommitBlock[],
  filter: TopicFilter,
): BlockName | undefined {
  const name =
    holderOf(id, blocks) ??
    blocks.find(({ hasUnknownIds, topic, lastId }) => {
      return hasUnknownIds === true && lastId >= id && matches(filter, topic)
    })
  return name !== undefined && matches(filter, name.topic) ? name : undefined
}
