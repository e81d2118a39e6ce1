/** What a program that copies the entries of a log at the root of a store must know about them. */
import { featureFacts, featuresOf } from '../format/features.js'
import { RecordReader, RecordWriter } from '../format/record.js'
import { type EventSpan, obligationEntry, waitingSpan } from './erasure-records.js'
import { keyspaces, trailingId } from './keyspace.js'
import type { StoreEntry } from './store-scan.js'

/** Reads the value of the meta entry `log`. */
export function logIdOfEntry(value: Uint8Array): string {
  return new RecordReader(value).text()
}

/** Returns the value of the meta entry `format` without the features that belong to one directory. */
export function replicatedFormatEntry(value: Uint8Array): Uint8Array {
  const format = new RecordReader(value).number()
  const local = featuresOf(format).filter((feature) => !featureFacts[feature].isReplicated)
  const bits = local.reduce((sum, feature) => sum + featureFacts[feature].bit, 0)
  return new RecordWriter().number(format - bits).seal()
}

/** Returns the entry that makes the log erase the old bytes of these blocks, and of all waiting events. */
export function obligationForBlocks(keys: readonly Uint8Array[]): StoreEntry {
  const store = { keyspaces: keyspaces('') }
  const spans = new Map<string, EventSpan>()
  // The keys ascend, so the last one of a topic stays.
  for (const key of keys) {
    const topic = store.keyspaces.events.topic(key)
    spans.set(topic, { topic, firstId: 0n, lastId: trailingId(key) })
  }
  return obligationEntry(store, 0n, [...spans.values(), waitingSpan('')])
}
