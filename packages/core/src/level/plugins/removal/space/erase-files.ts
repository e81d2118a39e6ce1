/**
 * Removes the old bytes of deleted and replaced entries from the files of a store.
 *
 * LevelDB drops an old value when it rewrites its file and no read sees it. A compaction merges files into
 * those of the next level, and leaves the others of that level as they are. So this deletes unused keys all
 * over the range: the deletions form a newer file, and LevelDB rewrites each older one on their way down.
 */
import { compactionBytesMin, erasureMarkBytes } from '../tuning.js'
import { compareBytes } from '../../../store/keyspace.js'
import type { EmptyRange } from '../../../store/removed-events.js'
import { type StoreCompaction, unusedKey } from '../../../store/store-compaction.js'

export interface FileErasure {
  compaction: StoreCompaction
  /** False if the store must not give up what it keeps for a bucket. */
  insists: boolean
  /** Resolves when the log's reads have ended that began before. */
  endReads(): Promise<void>
  /** Deletes keys of the local database. */
  remove(keys: readonly Uint8Array[]): Promise<void>
  /** Runs a part of the work. Rejects if the work has to stop. */
  step(work: () => Promise<void>): Promise<void>
}

/** Returns false if the store has to keep some bytes for now. */
export async function eraseFiles(
  erasure: FileErasure,
  ranges: readonly EmptyRange[],
): Promise<boolean> {
  const { compaction, step } = erasure
  if (!(await eraseSegments(erasure))) return false
  await compaction.flush()
  for (const range of await joined(compaction, ranges)) {
    for await (const part of compaction.parts(range)) await step(() => rewrite(erasure, part))
  }
  // Reads that began meanwhile have kept the old files. LevelDB removes them with the next flush.
  if (!(await eraseSegments(erasure))) return false
  await compaction.flush()
  return true
}

/**
 * Erases the *segments*, the files in which a directory store keeps large values outside LevelDB. Such a store waits
 * for all earlier reads, also for those of which the log does not know.
 */
async function eraseSegments({ compaction, endReads, insists }: FileErasure): Promise<boolean> {
  await endReads()
  // Readers may have opened new scans meanwhile.
  const [isErased] = await Promise.all([compaction.eraseSegments(insists), endReads()])
  return isErased
}

/** Unlike a plain compaction, it also reaches the entries that an earlier one had to keep for a snapshot. */
export async function rewrite(
  { compaction, remove }: Pick<FileErasure, 'compaction' | 'remove'>,
  range: EmptyRange,
): Promise<void> {
  const marks = [range.gte]
  for await (const { lte } of compaction.parts(range, erasureMarkBytes)) marks.push(lte)
  // Without an older snapshot, LevelDB would drop the deletions before they reach the last level.
  const snapshot = compaction.snapshot()
  try {
    await remove(marks.map(unusedKey))
    await compaction.compact(range)
  } finally {
    await snapshot.close()
  }
}

/** Joins neighbours, because each compaction also rewrites the files around its range. */
async function joined(
  compaction: StoreCompaction,
  ranges: readonly EmptyRange[],
): Promise<EmptyRange[]> {
  const all: EmptyRange[] = []
  for (const { gte, lte } of [...ranges].sort((one, other) => compareBytes(one.gte, other.gte))) {
    const last = all.at(-1)
    const isNear =
      last !== undefined &&
      (compareBytes(gte, last.lte) <= 0 ||
        (await compaction.sizeOf({ gte: last.lte, lte: gte })) < compactionBytesMin)
    if (!isNear) all.push({ gte, lte })
    else if (compareBytes(lte, last.lte) > 0) last.lte = lte
  }
  return all
}
