/**
 * Reads what the store's event index has just found, without waiting: from a segment file if the value lies in one, and
 * otherwise by its key. Each result is undefined unless it is intact and at hand.
 */
import { Block } from '../../contract/format/block.js'
import { CommitNames } from '../format/commit-names.js'
import type { IndexedBlock, IndexedValue } from './event-index.js'
import type { Store } from './store.js'
import { decoded } from './stored-entry.js'

/** If the block lies in a segment, it is read into `target`, which must have its length. The default is new memory. */
export function readBlock(
  store: Store,
  topic: string,
  found: IndexedBlock,
  target?: Uint8Array,
): Block | undefined {
  const { lastId } = found
  let bytes: Uint8Array | undefined
  if (!found.isInSegment)
    bytes = store.getLocalNow(store.keyspaces.events.blockKeys([{ topic, lastId }])[0]!)
  else if (target === undefined) bytes = store.eventIndex!.read(found)
  else if (store.eventIndex!.fill(found, 0, target)) bytes = target
  // A damaged table may show an older version of the value.
  if (bytes?.length !== found.length) return undefined
  const block = decoded(() => Block.decode(topic, bytes))
  return block instanceof Error || block.lastId !== lastId ? undefined : block
}

export function readCommit(store: Store, found: IndexedValue): CommitNames | undefined {
  const bytes = found.isInSegment
    ? store.eventIndex!.read(found)
    : store.getLocalNow(store.keyspaces.commits.idKey(found.lastId))
  return bytes?.length === found.length ? namesOf(found.lastId, bytes) : undefined
}

/** Like `readCommit`, for a key that may not exist. The caller must compare the names with the event index. */
export function probeCommit(store: Store, id: bigint): CommitNames | undefined {
  const bytes = store.getLocalNow(store.keyspaces.commits.idKey(id))
  return bytes && namesOf(id, bytes)
}

function namesOf(id: bigint, bytes: Uint8Array): CommitNames | undefined {
  const names = decoded(() => new CommitNames(id, bytes))
  return names instanceof Error || names.count === 0 ? undefined : names
}
