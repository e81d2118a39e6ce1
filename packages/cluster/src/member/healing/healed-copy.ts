/**
 * Another member's store, brought up to date from the own journal. The member keeps its store id, its promises
 * and every entry that it has acknowledged. So for the others, the replacement is only a restart.
 */
import { GoetheError } from '@goethe/core'
import type { AppliedStore } from '../../applied-store.js'
import { EntrySource } from '../entry-source.js'
import type { MemberStorage } from '../member-storage.js'

/** Bytes of operations that are applied in one batch. */
const batchBytesMax = 4 * 1024 * 1024

/** Applies to the copy what the store has applied so far. Rejects if the journal does not continue the copy. */
export function advanceCopy(storage: MemberStorage): Promise<void> {
  return storage.stores.withCopy('healed', (copy) => advance(copy, storage))
}

/**
 * Replaces the store with the copy, after the replica has ended. Close the storage then. The damaged store
 * stays until the next opening has verified the new one and its journal.
 */
export async function adoptCopy(storage: MemberStorage): Promise<void> {
  const { stores, journal } = storage
  await stores.withCopy('healed', async (copy) => {
    await advance(copy, storage)
    await journal.copyTo(copy.root, copy.applied.lsn)
  })
  await stores.replace('healed')
}

async function advance(copy: AppliedStore, { journal, stores }: MemberStorage): Promise<void> {
  const { epochs } = journal
  const { lsn, epoch } = copy.applied
  // Two journals with the same entry are the same up to it.
  if (
    lsn === 0 ||
    lsn < epochs.base.lsn ||
    lsn > epochs.last.lsn ||
    epochs.epochAt(lsn) !== epoch
  ) {
    throw new GoetheError(
      'GOETHE_UNAVAILABLE',
      `The copy ends with entry ${lsn} of epoch ${epoch}, which is not in the journal here`,
    )
  }
  const source = new EntrySource(journal, 0)
  const lastLsn = stores.current.applied.lsn
  while (copy.applied.lsn < lastLsn) {
    const entries = await source.read(copy.applied.lsn + 1, batchBytesMax)
    await copy.apply(entries.filter((entry) => entry.lsn <= lastLsn))
  }
  await copy.flush()
}
