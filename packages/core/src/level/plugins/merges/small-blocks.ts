/** Reads the blocks that are worth a merge, and as few others as possible. */
import { isGoetheError } from '../../../contract/errors.js'
import type { Block } from '../../../contract/format/block.js'
import type { BlockName } from '../../format/commit-record.js'
import { mergedBlocksMin } from './tuning.js'
import { smallBlockBytes } from '../../read/tuning.js'
import { topicRecords } from '../../store/topic-records.js'
import { decodeBlock } from '../../read/topic-scan.js'
import { appendId } from '../../store/keyspace.js'
import type { Store } from '../../store/store.js'

/** Blocks that are read at a time. Each may turn out to be large. */
const blocksAtATime = 64

/** Returns the blocks by their names. Leaves out damaged ones, and those with trimmed events. */
export async function smallBlocks(
  store: Store,
  names: readonly BlockName[],
): Promise<Map<BlockName, Block>> {
  const byTopic = frequentTopics(names)
  const topics = [...byTopic.keys()]
  const blocks = new Map<BlockName, Block>()
  for (const [topic, { trimmed }] of await topicRecords(store, topics)) {
    const prefix = store.keyspaces.events.topicPrefix(topic)
    const left = byTopic.get(topic)!
    // Grows with each small block and shrinks with each other one, so that a topic of large ones is left alone.
    for (let credit = 2; credit > 0 && left.length > 0;) {
      const some = left.splice(0, Math.min(credit, blocksAtATime))
      const keys = some.map(({ lastId }) => appendId(prefix, lastId))
      const values = await store.getMany(keys).catch(unlessDamaged)
      for (const [index, name] of some.entries()) {
        const block = smallBlock(topic, keys[index]!, values?.[index])
        credit += block === undefined ? -1 : 1
        if (block !== undefined && block.firstId > trimmed.id) blocks.set(name, block)
      }
    }
  }
  return blocks
}

/** The names of the topics that have enough blocks for a merge. With a topic for each entity, most have one. */
function frequentTopics(names: readonly BlockName[]): Map<string, BlockName[]> {
  const counts = new Map<string, number>()
  for (const { topic } of names) counts.set(topic, (counts.get(topic) ?? 0) + 1)
  const byTopic = new Map<string, BlockName[]>()
  for (const name of names) {
    if (counts.get(name.topic)! < mergedBlocksMin) continue
    byTopic.getOrInsert(name.topic, []).push(name)
  }
  return byTopic
}

function smallBlock(
  topic: string,
  key: Uint8Array,
  value: Uint8Array | undefined,
): Block | undefined {
  if (value === undefined || value.length > smallBlockBytes) return undefined
  try {
    return decodeBlock(topic, key, value)
  } catch (error) {
    return unlessDamaged(error)
  }
}

/** A damaged block stays as it is; readers and `verify` report it. */
function unlessDamaged(error: unknown): undefined {
  if (isGoetheError(error, 'GOETHE_CORRUPT')) return undefined
  throw error
}
