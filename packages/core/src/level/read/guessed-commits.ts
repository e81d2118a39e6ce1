/**
 * The event index of releases up to 0.13 lacks the keys of commits, and a read-only log keeps that index. The key
 * of a commit is mostly the id of its last block, so a short read can guess it.
 */
import type { CommitNames } from '../format/commit-names.js'
import type { IndexedBlock } from '../store/event-index.js'
import { probeCommit } from '../store/indexed-reads.js'
import type { Store } from '../store/store.js'
import { blocksPerEntryMax } from '../append/tuning.js'

/** Finds the entry that should name a block. Undefined if no guess is right. */
export function guessCommit(store: Store, block: IndexedBlock): CommitNames | undefined {
  const ids = [block.lastId]
  // Most entries have one block.
  let names = probeCommit(store, block.lastId)
  while (names === undefined && ids.length <= blocksPerEntryMax + 16) {
    const id = ids.at(-1)!
    const next = store.eventIndex!.blockAt(undefined, id + 1n, false)
    // The ids of a commit are mostly consecutive, and a block has fewer events than bytes. So a pause hints at a key.
    const isPause = !next || Number(next.lastId - id) >= next.length
    if (isPause && ids.length > 1) names = probeCommit(store, id)
    if (!next) break
    ids.push(next.lastId)
  }
  // A large commit has several entries.
  while (names !== undefined && names.lastIdAt(0) > block.lastId) {
    const firstId = names.lastIdAt(0)
    const before = ids.findLast((id) => id < firstId && id < names!.id)
    names = before === undefined ? undefined : probeCommit(store, before)
  }
  return names
}
