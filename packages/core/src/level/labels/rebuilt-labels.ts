/** Reads labels, the hashes of types and tags, from the blocks themselves, where the label index is damaged. */
import { damageError } from '../../contract/errors.js'
import type { Block } from '../../contract/format/block.js'
import { labelHash } from '../../contract/format/label-hash.js'
import { blocksOfCommit } from '../store/commit-blocks.js'
import { appendId, trailingId } from '../store/keyspace.js'
import type { Store } from '../store/store.js'
import type { StoreEntry } from '../store/store-scan.js'
import { namedBlock } from '../store/stored-entry.js'
import { bytesOfText } from '../../contract/text/utf8.js'
import type { BlockLabels } from './label-records.js'
import { RecentLabels } from './recent-labels.js'

/** A merge or a trim may remove a block right after its commit was read. */
const attemptsMax = 5

/**
 * Resolves with the labels of the events after `afterId` up to `lastId`, or with undefined once it may not go on.
 * Rejects with GOETHE_CORRUPT if a block is damaged too: a label index without it would hide the loss from queries.
 */
export async function rebuiltLabels(
  store: Store,
  afterId: bigint,
  lastId: bigint,
  mayGoOn: () => boolean,
): Promise<RecentLabels | undefined> {
  const { commits } = store.keyspaces
  const labels = new RecentLabels()
  for (let doneId = afterId, attempts = 0; doneId < lastId;) {
    if (!mayGoOn()) return undefined
    const commit = await store.first({ ...commits.range(), gte: commits.idKey(doneId + 1n) })
    if (commit === undefined) break
    const found = await labelsOfCommit(store, commit, lastId)
    if (found === undefined) {
      if (++attempts < attemptsMax) continue
      throw damageError(`A block after event ${doneId} is damaged, and so are its labels`)
    }
    for (const block of found) if (block.id > doneId && block.id <= lastId) labels.add(block)
    doneId = trailingId(commit[0])
    attempts = 0
  }
  return labels
}

/** In the order of the log; undefined if a block cannot be read. */
async function labelsOfCommit(
  store: Store,
  commit: StoreEntry,
  endId: bigint,
): Promise<BlockLabels[] | undefined> {
  const found: BlockLabels[] = []
  for (const name of await blocksOfCommit(store, commit)) {
    const key = appendId(store.keyspaces.events.topicPrefix(name.topic), name.lastId)
    const block = namedBlock(name, key, (await store.getMany([key]))[0])
    if (block instanceof Error) return undefined
    if (block.hasAttributes) for (const run of runsOf(block, endId)) found.push(run)
  }
  return found.sort((one, other) => (one.id < other.id ? -1 : 1))
}

/** The label index knows a merged block by its runs of consecutive ids. A run also ends at `endId`. */
function* runsOf(block: Block, endId: bigint): Generator<BlockLabels> {
  if (!block.isMerged) return yield { id: block.lastId, hashes: block.attributes!.hashes() }
  const events = block.events()
  const hashes = new Set<number>()
  for (const [at, { id, type, attributes }] of events.entries()) {
    if (type !== undefined) hashes.add(labelHash('type', bytesOfText(type)))
    for (const tag of attributes?.storedTags ?? []) hashes.add(labelHash('tag', bytesOfText(tag)))
    if (hashes.size === 0 || (id !== endId && events[at + 1]?.id === id + 1n)) continue
    yield { id, hashes: Uint32Array.from(hashes) }
    hashes.clear()
  }
}
