/** Reads all entries of a small range with one trip through the thread pool. A scan would need several. */
import { readAheadBytes } from '../limits.js'
import { readViews } from './database.js'
import type { KeyRange } from './keyspace.js'
import type { Store } from './store.js'
import { throwReadError } from './store-errors.js'
import { type StoreEntry, openIterator, ownValue } from './store-scan.js'

/** Resolves with undefined if there are more than `countMax` entries, or too many bytes for one read. */
export async function readSmallRange(
  store: Store,
  { gte, lt }: Required<Pick<KeyRange, 'gte' | 'lt'>>,
  countMax: number,
): Promise<StoreEntry[] | undefined> {
  store.reads++
  const iterator = openIterator(
    store.root,
    Object.assign({ gte, lt, highWaterMarkBytes: readAheadBytes }, readViews),
  )
  const read = store.openReads.begin()
  try {
    const entries = (await iterator.nextv(countMax + 1)) as StoreEntry[]
    if (entries.length > countMax || (await iterator.nextv(1)).length > 0) return undefined
    return store.durability === 'memory'
      ? entries.map(([key, value]) => [key, ownValue(value)])
      : entries
  } catch (error) {
    return throwReadError(error)
  } finally {
    await iterator.close().finally(() => read.end())
  }
}
