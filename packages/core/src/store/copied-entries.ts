/** What a program that copies the entries of a log at the root of a store must know about them. */
import { RecordReader } from '../format/record.js'
import { type EventSpan, obligationEntry, waitingSpan } from './erasure-records.js'
import { keyspaces, trailingId } from './keyspace.js'
import type { StoreEntry } from './store-scan.js'

/** Reads the value of the meta entry `log`. */
export function logIdOfEntry(value: Uint8Array): string {
  return new RecordReader(value).text()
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
