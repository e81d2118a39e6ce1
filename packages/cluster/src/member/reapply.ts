import type { AppliedStore } from '../applied-store.js'
import type { Journal } from '../journal/journal.js'
import { EntrySource } from './entry-source.js'

/** Bytes of operations that are applied again in one batch. */
const batchBytesMax = 4 * 1024 * 1024

/**
 * Completes a store that was just opened, up to the last entry that it claims to have applied.
 *
 * If an earlier release ran it without segments, a power loss may have taken parts of what was applied
 * since the last flush, so all of that is applied again. Call this before anybody reads the store.
 */
export async function reapply(store: AppliedStore, journal: Journal): Promise<void> {
  const source = new EntrySource(journal, 0)
  const last = store.applied.lsn
  // The journal still has these entries: it is trimmed only up to what is flushed.
  for (let lsn = Math.max(store.flushedLsn, journal.epochs.base.lsn) + 1; lsn <= last;) {
    const found = await source.read(lsn, batchBytesMax)
    const entries = found.filter((entry) => entry.lsn <= last)
    await store.reapply(entries)
    lsn = entries.at(-1)!.lsn + 1
  }
  await store.flush()
}
