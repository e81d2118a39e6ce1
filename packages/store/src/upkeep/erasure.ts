/**
 * Erases from the segments what was deleted or replaced before some moment.
 *
 * Two users may still need a segment: the *journal* of a cluster member, and the *backlog* of writes (groups) that wait
 * for an upload to a bucket. `firstNeeded` is the first segment that they need. A backlog that *lapses* is given up.
 * The store's checkpoint must pass a segment before its erasure, because a recovery could not read it afterwards.
 */
import { syncDirectory } from '../system/files.js'
import type { Segment } from '../segments/segment.js'
import type { StoreParts } from '../store-parts.js'
import { isUnreadable } from '../segments/walk.js'
import type { Checkpoints } from './checkpoints.js'
import { type Moment, eraseSegment } from './erase-segment.js'

export interface ErasureOptions {
  readonly checkpoints: Checkpoints
  readonly signal: AbortSignal
  /** If only the segments before this one are left to erase. */
  readonly before?: number | undefined
  /** Asks the owner of the journal to delete its entries. */
  readonly release?: (() => Promise<void>) | undefined
  /** Frees segments, which costs less than erasing them. */
  reclaim(): Promise<unknown>
}

/**
 * Waits for the readers that are open at the call, but not for later ones. Resolves with undefined when all
 * bytes are gone. If the journal keeps some, or a key was split, it resolves with `before` for the next attempt.
 */
export async function erase(
  parts: StoreParts,
  { checkpoints, signal, before = Infinity, release, reclaim }: ErasureOptions,
): Promise<number | undefined> {
  const { level, segments, writer, backlog } = parts
  const readersLeft = segments.readers.left()
  const { due, ...moment } = await writer.afterWrites(() => ({
    snapshot: level.snapshot(),
    position: writer.applied,
    repairs: parts.splitKeys.repairs,
    due: [...segments.detached, ...segments.all]
      .filter(({ number }) => number < before && number <= writer.applied.segment)
      // With `mustCount`, a crash has left it unknown which values are in use.
      .filter(({ hasUnused }) => hasUnused || checkpoints.state.mustCount)
      .map((segment) => ({ segment, changes: segment.changes })),
  }))
  try {
    const last = due.reduce((most, { segment }) => Math.max(most, segment.number), 0)
    if (last === segments.current?.number) await writer.rotate()
    if (backlog.firstSegment <= last) await backlog.catchUp()
    // Nobody copies the groups now. The bucket gets a checkpoint instead.
    if (
      backlog.firstSegment <= last &&
      !backlog.isOwned &&
      release !== undefined &&
      backlog.lapse()
    )
      await checkpoints.store()
    if (last > 0 && (await writer.firstNeeded()) <= last) await release?.()
    await readersLeft
    const needed = await writer.firstNeeded()
    if (last > 0) {
      await checkpoints.make()
      await reclaim()
    }
    for (const { segment, changes } of due.filter((one) => one.segment.number < needed)) {
      signal.throwIfAborted()
      const isErased = await segments.walkInTurn(segment, () =>
        eraseNoted(parts, checkpoints, segment, moment),
      )
      // False says that LevelDB has split the versions of a key, so that the snapshot may show a deleted value.
      if (isErased === false) return last + 1
      if (segment.changes === changes) segment.hasUnused = false
    }
    if (checkpoints.state.erasing !== undefined) await checkpoints.store()
    // A loss of power must not bring back a freed file.
    await segments.readers.settled()
    if (segments.current !== undefined) await syncDirectory(segments.address())
    return last > 0 && needed <= last ? last + 1 : undefined
  } finally {
    await moment.snapshot.close()
  }
}

/**
 * A crash can tear the writes of an erasure, so the state names the segment first. After a crash or a failure,
 * the store copies what is in use, and deletes the file.
 */
async function eraseNoted(
  parts: StoreParts,
  checkpoints: Checkpoints,
  segment: Segment,
  moment: Moment,
): Promise<boolean> {
  await parts.segments.ownFileOf(segment)
  segment.isErasing = true
  try {
    await checkpoints.store()
    return await eraseSegment(parts, segment, moment).catch((error: unknown) => {
      segment.mayBeTorn = true
      segment.isDamaged ||= isUnreadable(error)
      throw error
    })
  } finally {
    segment.isErasing = false
  }
}
