/**
 * Reads the blocks of a topic from its first event on, for a trim that may stop after any of them.
 *
 * Nobody knows beforehand how many blocks the trim needs. Each read has a fixed cost, and each block behind the trim's
 * end is read in vain. So the first read is small, and each later one multiplies the number of blocks read so far: a
 * long trim needs few reads, and a short one wastes little. The first two reads fetch 2 and 14 blocks by their keys,
 * which the directory store's event index names. An iterator reads the rest, or all of them if that index cannot help.
 */
import { indexedBlocks } from '../../../read/indexed-blocks.js'
import type { TopicState } from '../../../state/topic-state.js'
import { trailingId, within } from '../../../store/keyspace.js'
import type { Store } from '../../../store/store.js'
import type { StoreEntry } from '../../../store/store-scan.js'
import { blockBytesMax } from '../../../append/tuning.js'

/** An iterator costs about as much as to read this many blocks by their keys. */
const keyedBlocksMax = 32
/** Retention often removes a single block, and the next one shows that the trim ends there. */
const firstBlocks = 2
/** A read multiplies the number of blocks read so far by this much, up to `blocksMax`. */
const growthAfterKeys = 8
/** A block costs an open iterator less than a read by key, so it may read further ahead. */
const growthAfterIterator = 16

/** Yields a few blocks at a time. The caller expects to need at most `blocksMax`, and gets any further ones singly. */
export async function* oldestBlocks(
  store: Store,
  state: TopicState,
  blocksMax: number,
): AsyncGenerator<StoreEntry[], void, undefined> {
  // LevelDB would otherwise walk through everything that earlier steps have deleted.
  let fromId = state.trimmed.id + 1n
  let count = 0
  const step = { next: Math.min(firstBlocks, blocksMax) }
  const grow = (entries: readonly StoreEntry[], growth: number): void => {
    count += entries.length
    step.next = Math.max(Math.min((growth - 1) * count, blocksMax - count), 1)
  }
  while (count + step.next <= keyedBlocksMax) {
    const entries = await blocksByKeys(store, state, fromId, step.next)
    if (entries === undefined) break
    yield entries
    fromId = trailingId(entries.at(-1)![0]) + 1n
    grow(entries, growthAfterKeys)
  }
  const range = { ...within(state.eventsPrefix), gte: state.eventKey(fromId) }
  // Reads little at a time, because appends wait while this process checks a block.
  for await (const entries of store.scan(range, { bytesAtATime: blockBytesMax, step }).batches()) {
    yield entries
    grow(entries, growthAfterIterator)
  }
}

/** Resolves with undefined unless the event index names some small blocks, and the store has exactly these. */
async function blocksByKeys(
  store: Store,
  state: TopicState,
  fromId: bigint,
  count: number,
): Promise<StoreEntry[] | undefined> {
  await store.root.dueTurn?.()
  const hits = indexedBlocks(store, state.topic, fromId, false, count) ?? []
  const bytes = hits.reduce((sum, { length }) => sum + length!, 0)
  if (hits.length === 0 || bytes > blockBytesMax) return undefined
  const keys = hits.map(({ id }) => state.eventKey(id))
  const values = await store.getMany(keys)
  if (values.some((value, at) => value?.length !== hits[at]!.length)) return undefined
  return keys.map((key, at) => [key, values[at]!])
}
