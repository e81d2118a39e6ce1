/**
 * Offers a leader's committed entries and its store to the code that copies them to a bucket. The *journal* is the
 * replicated series of writes, and an `lsn` numbers its entries. The result serves only one epoch of leadership.
 */
import type { LeaderJournal } from '@goethe/core/internal/level'
import type { AbstractSnapshot } from 'abstract-level'
import type { AppliedStore } from '../applied-store.js'
import type { Journal } from '../journal/journal.js'
import { views } from '../local-database.js'
import { logPrefix } from '../member-keys.js'
import type { ReplicaDriver } from '../member/replica-driver.js'
import { decodeOperations, encodeOperations } from '../operation-codec.js'
import { refusalError } from '../member/pending-writes.js'
import type { SnapshotEntry } from '../snapshot-source.js'

interface LeaderParts {
  readonly epoch: number
  readonly replica: ReplicaDriver
  readonly journal: Journal
  readonly store: AppliedStore
  /** Tells all members that they need not keep the entries up to here for the bucket. */
  shipped(lsn: number): void
}

const pageBytes = 256 * 1024

export function leaderJournal({
  epoch,
  replica,
  journal,
  store,
  shipped,
}: LeaderParts): LeaderJournal {
  const { clusterId, recovery } = replica.status
  const leads = (): boolean => {
    const { role, epoch: now } = replica.status
    return role === 'leader' && now === epoch
  }
  return {
    clusterId: clusterId!,
    epoch,
    recoveryEpoch: recovery?.epoch ?? 0,
    leads: () => replica.confirm().then(leads, () => false),
    applied: () => store.applied,
    base: () => journal.epochs.base,
    epochAt: (lsn) => journal.epochs.epochAt(lsn),
    async read(afterLsn, throughLsn, bytesMax, take) {
      // The result is undefined if the journal no longer has these entries.
      const found = await replica.readKept(afterLsn + 1, bytesMax)
      const entries = found?.filter(({ lsn }) => lsn <= throughLsn) ?? []
      for (const { operations } of entries) take(decodeOperations(operations))
      return entries.at(-1)
    },
    async snapshot() {
      const snapshot = store.root.snapshot()
      const close = (): Promise<void> => snapshot.close()
      try {
        return {
          place: await store.positionAt(snapshot),
          entries: () => entriesOf(store, snapshot),
          close,
        }
      } catch (error) {
        await close()
        throw error
      }
    },
    get: (key) => store.level.get<Uint8Array, Uint8Array>(key, views),
    isEmpty: () => isEmpty(store),
    write: (operations) =>
      leads()
        ? replica.propose(encodeOperations(operations))
        : Promise.reject(refusalError({ code: 'NOT_LEADER' })),
    shipped,
    // The journal keeps the later entries as it would for a follower that catches up.
    keepAfter(lsn) {
      if (leads()) replica.input({ type: 'keep-journal', afterLsn: lsn })
    },
    // The journal only estimates the size, and 0 must mean that nothing is left.
    bytesAfter: (lsn) => (lsn < store.applied.lsn ? Math.max(journal.bytesAfter(lsn), 1) : 0),
    async bytes() {
      const { root } = store
      const range = [Buffer.from(logPrefix), Buffer.from(`${logPrefix}~`)] as const
      const sized = root as {
        approximateSize?(from: Uint8Array, to: Uint8Array, options: object): Promise<number>
      }
      return ((await sized.approximateSize?.(...range, views)) ?? 0) + (root.space?.usedBytes ?? 0)
    },
  }
}

export async function isEmpty({ level }: AppliedStore): Promise<boolean> {
  return (await level.keys({ limit: 1 }).all()).length === 0
}

async function* entriesOf(
  { level, root }: AppliedStore,
  snapshot: AbstractSnapshot,
): AsyncGenerator<SnapshotEntry[], void> {
  await root.checkTables?.()
  const options = { ...views, snapshot, highWaterMarkBytes: pageBytes }
  await using iterator = level.iterator<Uint8Array, Uint8Array>(options)
  for (;;) {
    const entries = await iterator.nextv(1000)
    if (entries.length === 0) return await root.checkTables?.()
    yield entries
  }
}
