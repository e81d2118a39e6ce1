/**
 * An export has each cursor as one record. The store keeps the changes to a cursor's long lists in separate entries,
 * its *deltas*, so this file joins them.
 */
import { decodeCursor, encodeCursor } from '../../../../contract/format/cursor-entry.js'
import { type CursorReads, loadCursor } from '../../../store/cursor-entries.js'
import type { DatabaseSnapshot } from '../../../store/database.js'
import type { Store } from '../../../store/store.js'
import { decoded } from '../../../store/stored-entry.js'

/** `cause` tells of damaged deltas. Without a snapshot, the cursor may be gone, and the result is undefined. */
export async function exportedCursor(
  store: Store,
  snapshot: DatabaseSnapshot | undefined,
  key: Uint8Array,
  value: Uint8Array,
): Promise<{ value: Uint8Array; cause?: Error } | undefined> {
  const { keyspaces } = store
  const { topic } = keyspaces.cursors.names(key)
  const head = decoded(() => decodeCursor(topic, value))
  if (head instanceof Error || head.deltas === undefined) return { value }
  const reads: CursorReads = {
    keyspaces,
    get: (one) => store.get(one, snapshot),
    getMany: (keys) => store.getMany(keys, snapshot),
  }
  const cursor = await loadCursor(reads, key, value)
  if (cursor instanceof Error) return { value, cause: cursor }
  return cursor && { value: encodeCursor(topic, cursor.record) }
}
