import { type TopicRecord, decodeTopicRecord } from '../../contract/format/topic-record.js'
import type { Store } from './store.js'
import { reading } from './stored-entry.js'

/** Returns the records of those topics that exist, by their names. */
export async function topicRecords(
  store: Store,
  names: readonly string[],
): Promise<Map<string, TopicRecord>> {
  const keys = names.map((name) => store.keyspaces.topics.key(name))
  const values = await store.getMany(keys)
  const records = new Map<string, TopicRecord>()
  for (const [at, name] of names.entries()) {
    const value = values[at]
    if (value === undefined) continue
    const record = reading('topics', keys[at]!, name, () => decodeTopicRecord(value))
    records.set(name, record)
  }
  return records
}
