import type { CursorRecord } from '../../contract/format/cursor-record.js'
import { decodeTopicRecord } from '../../contract/format/topic-record.js'
import { damageAround } from '../store/damaged-range.js'
import { appendId, trailingId, within } from '../store/keyspace.js'
import type { Store } from '../store/store.js'
import { blockAt, reading } from '../store/stored-entry.js'

/**
 * A cursor's record has the ranges of sequences that were acknowledged beyond its position, each with the id of its
 * last event. A record with many ranges is stored without those ids, and this finds them again. If the last event of a
 * range was trimmed, any id before the next event will do.
 */
export async function withIds(
  store: Store,
  topic: string,
  record: CursorRecord,
): Promise<CursorRecord> {
  if (record.acknowledged.every(({ toId }) => toId !== 0n)) return record
  const { events, topics } = store.keyspaces
  const prefix = events.topicPrefix(topic)
  const acknowledged = record.acknowledged.map((range) => ({ ...range }))
  let found = 0
  let lastId = record.id
  const range = { ...within(prefix), gte: appendId(prefix, record.id + 1n) }
  for await (const [key, value] of store.scan(range)) {
    if (trailingId(key) <= lastId) continue
    const block = blockAt(topic, key, value)
    const {
      firstId,
      firstSequence,
      lastSequence,
      lastId: end,
    } = block instanceof Error
      ? await damageAround(store, { topic, lastId: trailingId(key) })
      : block
    for (; found < acknowledged.length && acknowledged[found]!.to <= lastSequence; found++) {
      const inBlock = acknowledged[found]!.to - firstSequence
      // Only the last id of a damaged range is known. Use a lower one, so that no event is skipped.
      const isUnknown = inBlock < 0 || block instanceof Error
      const id = isUnknown ? firstId - 1n : block.idAt(inBlock)
      acknowledged[found]!.toId = acknowledged[found]!.to === lastSequence ? end : id
    }
    lastId = end
    if (found === acknowledged.length) return { ...record, acknowledged }
  }
  // All events after these were trimmed.
  const key = topics.key(topic)
  const bytes = await store.get(key)
  const trimmedId =
    bytes && reading('topics', key, topic, () => decodeTopicRecord(bytes)).trimmed.id
  if (trimmedId !== undefined && trimmedId > lastId) lastId = trimmedId
  for (; found < acknowledged.length; found++) acknowledged[found]!.toId = lastId
  return { ...record, acknowledged }
}
