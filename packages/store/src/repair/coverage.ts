/**
 * Finds out for which writes a repair can believe LevelDB, and for which the segments. Reports what neither has.
 *
 * Each write is a numbered group. The store appends it to a segment, and then applies it to LevelDB, which later flushes
 * it into its tables. Only then may the store free the segment. So LevelDB has the oldest groups, the segments have the
 * newest, and in a sound directory the two overlap:
 *
 *     groups      1 . . . . . . . . . . . . . . . . . . . . . . . the last one
 *     LevelDB     |-- in its tables --| flushed -- in memory --| applied
 *     segments            |- a run -|     |-- the last run, from unbrokenFrom --|
 *
 * A run is a row of intact groups without a gap. Damage can split a run, cut off the last one, or leave a hole in a
 * table. A key's version in the segments is certainly its last one if no later group is missing (`unbrokenFrom`).
 * For an earlier group, LevelDB knows better, unless a hole may hide the key, or LevelDB is forgetful: it lacks keys
 * although its files show no damage. store-remains.ts applies these rules to each key.
 */
import { isFirstKey } from '@goethe/core/repair'
import { describeKey } from '../damage.js'
import type { LevelLosses, TableHole } from './level-files.js'
import type { Original } from './original.js'
import type { SegmentFiles } from './segment-files.js'
import { textOfKey } from '../keys.js'
import type { Versions } from './versions.js'

export interface Coverage {
  /** The segments have every group from this one to the last that was written. */
  readonly unbrokenFrom: number
  /** True if they have every write since the log began. */
  readonly isWhole: boolean
  /** LevelDB has got every group up to this one. */
  readonly applied: number
  /** Its tables should have every group up to this one. */
  readonly flushed: number
  readonly holes: readonly TableHole[]
  /** True if LevelDB has lost writes without notice that may be older than `unbrokenFrom`. */
  readonly isForgetful: boolean
}

export async function findCoverage(
  original: Original,
  versions: Versions,
  level: LevelLosses,
  segments: SegmentFiles,
): Promise<Coverage> {
  const { runs, state, watermark, durable } = segments
  const { first, last } = runs.at(-1) ?? { first: Infinity, last: 0 }
  // Without `state` and the watermark, assume that the store has freed all before the last run, so the tables have it.
  const guess = Math.max(segments.applied.group, Math.min(first - 1, last))
  const flushed = Math.max(
    state?.flushed.group ?? (watermark ? 0 : guess),
    watermark?.checkpoint ?? 0,
  )
  const { isAhead, hasBeginning, firstKept, firstForgotten } = await compare(
    versions,
    level,
    segments,
    flushed,
  )
  // A write that only LevelDB has must belong to a group behind the run of the last one that both have.
  const shared = runs.find(({ last }) => last >= segments.applied.group)
  const proven = isAhead && segments.applied.group > 0 ? shared!.last + 1 : segments.applied.group
  const applied = Math.max(flushed, proven)
  // The last run has lost its end if a later group is known to have been written.
  const unbrokenFrom = last < Math.max(applied, durable) ? Infinity : first
  const isWhole = unbrokenFrom === 1 && hasBeginning
  // If the loss begins with the run's first keys, it may also reach back to groups that the segments no longer have.
  const isForgetful = !isWhole && firstForgotten < firstKept
  if (firstForgotten < Infinity)
    original.noteDamage('.', 'LevelDB lacks writes that the segments have')
  const coverage = { unbrokenFrom, isWhole, applied, flushed, holes: level.holes, isForgetful }
  reportUnknown(original, level, segments, coverage)
  return coverage
}

/** True if a lost part of a table may have had a version of the key that is later than one of this age. */
export function isHidden(holes: readonly TableHole[], key: Uint8Array, age = Infinity): boolean {
  return holes.some(({ from, to, age: own }) => {
    // Within a table, the later versions of a key come first, and may be in the block before.
    if (own === age) return to?.equals(key) === true
    return own < age && (from?.compare(key) ?? 0) <= 0 && (to?.compare(key) ?? 0) >= 0
  })
}

interface Comparison {
  /** LevelDB has a write that the segments lack, behind the last one that both have. */
  isAhead: boolean
  /** The segments have the write that has created the log. */
  hasBeginning: boolean
  /** The first groups of the last run of which the tables have a key, and of which they lack one. */
  firstKept: number
  firstForgotten: number
}

/** Compares each key's version in LevelDB with its version in the segments. */
async function compare(
  versions: Versions,
  { holes }: LevelLosses,
  segments: SegmentFiles,
  flushed: number,
): Promise<Comparison> {
  const found = {
    isAhead: false,
    hasBeginning: false,
    firstKept: Infinity,
    firstForgotten: Infinity,
  }
  const run = segments.runs.at(-1)
  if (run === undefined) return found
  for await (const [key, { level, segment }] of versions.scan()) {
    // The store itself deletes keys that never existed.
    const isOwn = level?.value === undefined && segment === undefined
    if (level && !isOwn && !level.isInSegments && level.sequence > segments.applied.sequence) {
      found.isAhead = true
    }
    if (segment?.content === undefined) continue
    if (isFirstKey(textOfKey(key))) found.hasBeginning = true
    const { group } = segment
    if (group < run.first || group > flushed || run.last < Math.max(flushed, segments.durable))
      continue
    if (level === undefined && !isHidden(holes, key))
      found.firstForgotten = Math.min(found.firstForgotten, group)
    else if (level && segments.matches(level.value, segment))
      found.firstKept = Math.min(found.firstKept, group)
  }
  // Writes behind the last run may have deleted the keys.
  if (found.isAhead && segments.applied.group >= run.first) found.firstForgotten = Infinity
  return found
}

/** Reports the writes that may be in neither copy. */
function reportUnknown(
  original: Original,
  { holes, logs, isListed }: LevelLosses,
  { exist, state, isTorn }: SegmentFiles,
  { isWhole, isForgetful, unbrokenFrom, applied, flushed }: Coverage,
): void {
  const reached = logs.length > 0 ? flushed : applied
  const copied = state?.copiedDamage
  if (copied) original.noteDamage(copied, 'LevelDB has copied its damage into other tables')
  if (exist && state?.isClean !== true) {
    if (isTorn || unbrokenFrom === Infinity)
      original.noteUnknown('segments', 'The last writes may be lost')
    else if (unbrokenFrom > reached + 1)
      original.noteUnknown('segments', 'Some recent writes may be lost')
  }
  if (isWhole) return
  if (copied) original.noteUnknown(copied, 'Its entries may be lost or changed')
  for (const { file, from, to } of holes) {
    const bounds = `${from ? describeKey(from) : 'the first'} to ${to ? describeKey(to) : 'the last'}`
    original.noteUnknown(file, `Entries with keys from ${bounds} may be lost`)
  }
  if (!exist) for (const file of logs) original.noteUnknown(file, 'Writes in it may be lost')
  if (!isListed)
    original.noteUnknown('.', 'Without the MANIFEST, a missing table would go unnoticed')
  if (isForgetful)
    original.noteUnknown('.', 'LevelDB may also have lost writes whose segments are gone')
}
