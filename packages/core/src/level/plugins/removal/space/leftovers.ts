/**
 * Finds the key ranges of removed events: the gaps between the remaining events of the topics.
 * Deleted topics are in these gaps too; the store has no other trace of them.
 */
import { appendId, compareBytes, within } from '../../../store/keyspace.js'
import { leftoversTopicsMax } from '../tuning.js'
import type { EmptyRange } from '../../../store/removed-events.js'
import { reading } from '../../../store/stored-entry.js'
import type { Store } from '../../../store/store.js'
import type { StoreCompaction } from '../../../store/store-compaction.js'
import { decodeTopicRecord } from '../../../../contract/format/topic-record.js'

/** Topics that one call measures together. */
const topicsPerGroup = 256

/** LevelDB measures in blocks of this size, so it cannot tell what is left over around a smaller topic. */
const bytesPerTopicMin = 4096

interface Gap extends EmptyRange {
  readonly isTrimmed: boolean
}

/** Yields the ranges without events in the order of their keys, except those between many tiny, untrimmed topics. */
export async function* leftovers(
  store: Store,
  compaction: StoreCompaction,
): AsyncGenerator<EmptyRange> {
  const all = await gaps(store)
  for (let at = 0; at < all.length; at += topicsPerGroup) {
    const group = all.slice(at, at + topicsPerGroup)
    const whole = { gte: group[0]!.gte, lte: group.at(-1)!.lte }
    const hasTrims = group.some(({ isTrimmed }) => isTrimmed)
    if (hasTrims || (await compaction.sizeOf(whole)) >= group.length * bytesPerTopicMin)
      yield* group
  }
}

/** Returns none if there are too many topics. */
async function gaps(store: Store): Promise<Gap[]> {
  const { events, topics } = store.keyspaces
  const kept: { prefix: Uint8Array; trimmedId: bigint }[] = []
  for await (const [key, value] of store.scan(topics.range())) {
    if (kept.length === leftoversTopicsMax) return []
    const topic = topics.text(key)
    const { trimmed } = reading('topics', key, topic, () => decodeTopicRecord(value))
    kept.push({ prefix: events.topicPrefix(topic), trimmedId: trimmed.id })
  }
  // Sorts by prefix, because one name may start with another, and the separator after it sorts
  // between other characters.
  kept.sort((first, second) => compareBytes(first.prefix, second.prefix))
  const ranges: Gap[] = []
  let { gte, lt } = within(events.prefix)
  for (const { prefix, trimmedId } of kept) {
    ranges.push({ gte, lte: appendId(prefix, trimmedId), isTrimmed: trimmedId > 0n })
    gte = within(prefix).lt
  }
  return [...ranges, { gte, lte: lt, isTrimmed: false }]
}
