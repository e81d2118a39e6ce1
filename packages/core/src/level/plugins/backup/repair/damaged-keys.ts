/**
 * Corrects the damaged keys of blocks during a repair. A compaction of LevelDB copies damage to new tables with valid
 * checksums. The values of a log have checksums of their own, but its keys have none.
 *
 * `remains` is the damaged store, and a `Remnant` is the last known version of one of its keys.
 */
import { nameBytes } from '../../../../contract/arguments/names.js'
import { Block } from '../../../../contract/format/block.js'
import { decodeCommit } from '../../../format/commit-record.js'
import { appendId, compareBytes } from '../../../store/keyspace.js'
import type { Rebuild } from './rebuild.js'
import { type Remnant, decodeRemnant } from './remains.js'

/** Gives a block the key that its content and its commit say. Resolves with its key. */
export async function correctKey(
  { remains, keyspaces }: Rebuild,
  remnant: Remnant,
): Promise<Uint8Array> {
  const { commits, events } = keyspaces
  const id = await decodeRemnant(remnant, (bytes) => Block.decode('', bytes).lastId)
  if (id === undefined) return remnant.key
  let topic = events.topic(remnant.key)
  for await (const commit of remains.scan({
    ...commits.range(),
    gte: commits.idKey(id),
    limit: 1,
  })) {
    const names = await decodeRemnant(commit, decodeCommit)
    topic = names?.find(({ lastId }) => lastId === id)?.topic ?? topic
  }
  const key = appendId(events.topicPrefix(topic), id)
  if (compareBytes(key, remnant.key) !== 0) await remains.move(remnant.key, key)
  return key
}

export function isTopicName(topic: string): boolean {
  try {
    nameBytes('topic', topic)
    return true
  } catch {
    return false
  }
}
