/** Removes many scheduled events, for a redaction or the deletion of a topic. */
import type { Committer } from '../../append/committer.js'
import { deletesPerBatch } from '../tuning.js'
import { dueBytesMax } from './tuning.js'
import type { SharedScans } from '../../store/shared-scans.js'
import type { Store, StoreOperation } from '../../store/store.js'
import {
  deleteWaiting,
  nameOfKey,
  storedPosition,
  waitingRange,
} from '../../store/waiting-entries.js'

/** Decides by the stored record of an event. */
export type WaitingFilter = (record: Uint8Array) => boolean

/**
 * Removes the events whose names start with a text and that the filter accepts, and returns their number. Each
 * batch also gets the operations of `beside`. The search runs before the commits, because appends would wait.
 */
export async function removeWaiting(
  { store, committer }: { store: Store; committer: Committer },
  nameStart: string,
  accepts: WaitingFilter,
  beside: () => StoreOperation[],
): Promise<number> {
  let count = 0
  for await (const keys of findWaiting(store, nameStart, accepts)) {
    await committer.change(
      async () => {
        // An event may have been appended or replaced meanwhile.
        const records = await store.getMany(keys)
        const operations = records.flatMap((record, index) => {
          if (record === undefined || !accepts(record)) return []
          count++
          const name = nameOfKey(store, keys[index]!)
          return deleteWaiting(store, name, storedPosition(name, record))
        })
        return operations.length === 0 ? [] : [...operations, ...beside()]
      },
      () => 'change',
    )
  }
  return count
}

/** Yields the keys of such events, for one batch at a time. */
export async function* findWaiting(
  store: Store,
  nameStart: string,
  accepts: WaitingFilter,
): AsyncGenerator<Uint8Array[]> {
  let keys: Uint8Array[] = []
  let bytes = 0
  for await (const entries of store.scan(waitingRange(store, nameStart)).batches()) {
    for (const [key, record] of entries) {
      if (!accepts(record)) continue
      bytes += record.length
      if (keys.push(key) < deletesPerBatch && bytes < dueBytesMax) continue
      yield keys
      keys = []
      bytes = 0
    }
  }
  if (keys.length > 0) yield keys
}

/** The operations that remove all scheduled events whose names start with a text. */
export async function removalOfAll(
  store: Store,
  scans: SharedScans,
  nameStart: string,
): Promise<StoreOperation[]> {
  const operations: StoreOperation[] = []
  for await (const [key, record] of scans.entries(waitingRange(store, nameStart))) {
    const name = nameOfKey(store, key)
    operations.push(...deleteWaiting(store, name, storedPosition(name, record)))
  }
  return operations
}
