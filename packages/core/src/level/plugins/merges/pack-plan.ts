/**
 * Finds the blocks for the next pack, and reads few of those that are not worth one. A *pack* is a compressed second
 * copy of the small blocks of consecutive commits, so that a reader of the whole log needs one read for all of them.
 */
import type { Block } from '../../../contract/format/block.js'
import { type BlockName, decodeCommit } from '../../format/commit-record.js'
import type { IdSpan } from '../../format/pack.js'
import { blockBytesMax } from '../../append/tuning.js'
import { packedBlockBytes, packedBlocks } from './tuning.js'
import { packedBlocksMin } from '../../read/tuning.js'
import { trailingId } from '../../store/keyspace.js'
import type { Store } from '../../store/store.js'
import { decoded, namedBlock } from '../../store/stored-entry.js'

/** Bytes of commits to read at a time. */
const bytesAtATime = 48 * 1024

/** Each read takes so many times the blocks that have proven small. While appends go on, each read waits long. */
const growth = 32

/** The span of some consecutive commits, and all of their blocks. */
export interface Stretch extends IdSpan {
  readonly names: readonly BlockName[]
}

/** The first commits in a span. A damaged commit is a stretch of its own, without names. */
export async function firstStretch(store: Store, { firstId, lastId }: IdSpan): Promise<Stretch> {
  const { commits } = store.keyspaces
  const range = { gte: commits.idKey(firstId), lte: commits.idKey(lastId) }
  const names: BlockName[] = []
  let endKey: Uint8Array | undefined
  for await (const entries of store.scan(range, { bytesAtATime }).batches()) {
    for (const [key, value] of entries) {
      const ofCommit = decoded(() => decodeCommit(value))
      if (ofCommit instanceof Error || names.length >= packedBlocks)
        return { firstId, lastId: trailingId(endKey ?? key), names }
      for (const name of ofCommit) names.push(name)
      endKey = key
    }
  }
  return { firstId, lastId, names }
}

/** Resolves with undefined if the blocks are few, mostly merged or large, or if one is damaged. */
export async function blocksToPack(store: Store, { names }: Stretch): Promise<Block[] | undefined> {
  const unmerged = names.filter(({ merged }) => merged === undefined).length
  if (unmerged < Math.max(packedBlocksMin, names.length / 2)) return undefined
  const blocks: Block[] = []
  let room = blockBytesMax
  while (blocks.length < names.length) {
    const from = blocks.length
    const some = names.slice(from, from + (growth * from || 1))
    const keys = store.keyspaces.events.blockKeys(some)
    const values = await store.getMany(keys)
    for (let at = 0; at < some.length; at++) {
      const block = namedBlock(some[at]!, keys[at]!, values[at])
      if (block instanceof Error) return undefined
      room += packedBlockBytes - block.bytes.length
      if (room < 0) return undefined
      blocks.push(block)
    }
  }
  return blocks
}
