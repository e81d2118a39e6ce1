import { type EventSpan, pendingErasureEntry } from './erasure-records.js'
import { StoreCompaction } from './store-compaction.js'
import type { Store, StoreOperation } from './store.js'

/**
 * Returns the operations that store a pending erasure of these events. `atId` is the last id of the log. A store without
 * files has no old bytes to erase, so there the entry goes again at once, and only notifies the readers.
 */
export function erasureOperations(
  store: Store,
  spans: readonly EventSpan[],
  atId: bigint,
): StoreOperation[] {
  const [key, value] = pendingErasureEntry(store, atId, spans)
  const put = { type: 'put', key, value } as const
  return StoreCompaction.of(store.root) === undefined ? [put, { type: 'del', key }] : [put]
}
