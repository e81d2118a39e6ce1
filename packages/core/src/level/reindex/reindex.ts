/**
 * Rebuilds the time index and the `times` sublevel from the blocks, after the interval changed or an earlier
 * rebuild was interrupted. The meta entry says 'not complete' before the rebuild and 'complete' after it.
 */
import { timeIndexEntriesOf } from '../format/block-intervals.js'
import { encodeTimeIndexEntry } from '../format/time-index-entry.js'
import { BatchWriter } from '../store/batch-writer.js'
import { type TimeIndexMeta, readMeta, timeIndexMetaOperation } from '../store/meta.js'
import type { Store } from '../store/store.js'
import { decodeTopicRecord } from '../../contract/format/topic-record.js'
import { decodeBlock } from '../read/topic-scan.js'
import { reading } from '../store/stored-entry.js'
import { TopicState } from '../state/topic-state.js'
import { hasFeature } from '../../contract/format/features.js'
import { rebuildTimes } from './rebuild-times.js'

const operationsPerBatch = 1000

/** Rebuilds the time index. Rejects with GOETHE_CORRUPT if a block is damaged, and then changes nothing. */
export async function reindex(store: Store, index: TimeIndexMeta): Promise<void> {
  const { events } = store.keyspaces
  // A rebuild that cannot end would leave a log that does not open.
  for await (const [key, value] of store.scan(events.range())) {
    decodeBlock(events.topic(key), key, value)
  }
  await store.write([timeIndexMetaOperation(store, { ...index, complete: false })])
  const batch = new BatchWriter(store, () => undefined, operationsPerBatch)
  const range = store.keyspaces.index.range()
  for await (const [key] of store.scan(range, { keysOnly: true })) {
    await batch.add([{ type: 'del', key }])
  }
  const intervalNs = BigInt(index.intervalMs) * 1_000_000n
  let state: TopicState | undefined
  let bytes = 0
  for await (const [key, value] of store.scan(events.range())) {
    const topic = events.topic(key)
    if (state?.topic !== topic) {
      state = new TopicState(topic, store)
      bytes = await trimmedBytes(store, topic)
    }
    const block = decodeBlock(topic, key, value)
    for (const entry of timeIndexEntriesOf(block, intervalNs, bytes)) {
      bytes = entry.bytes
      await batch.put(state.indexKey(entry.start), encodeTimeIndexEntry(entry))
    }
  }
  const { format } = (await readMeta(store))!
  if (hasFeature(format, 'times'))
    await rebuildTimes(batch, intervalNs, hasFeature(format, 'compact'))
  await batch.add([timeIndexMetaOperation(store, { ...index, complete: true })])
  await batch.flush()
}

async function trimmedBytes(store: Store, topic: string): Promise<number> {
  const key = store.keyspaces.topics.key(topic)
  const value = await store.get(key)
  if (value === undefined) return 0
  return reading('topics', key, topic, () => decodeTopicRecord(value)).trimmed.bytes
}
