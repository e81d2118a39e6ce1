/**
 * Replaces by zeros what is no longer in use in a segment: large values that were deleted or replaced, and the
 * copies of small values, which LevelDB has too.
 *
 * A *group* is one write in a segment. The *journal* is that of a cluster's member, whose entries are in the segments
 * too. Damaged groups no longer name their values, so `usedIn` asks LevelDB which values it has there.
 */
import type { AbstractSnapshot } from 'abstract-level'
import { sealGroup } from '../format/group.js'
import { usedAmong, usedIn, valuesIn } from './large-values.js'
import type { Segment } from '../segments/segment.js'
import type { StoreParts } from '../store-parts.js'
import type { Position } from '../format/store-state.js'
import { type SegmentSpan, type WalkedGroup, walk } from '../segments/walk.js'

/** The store when an erasure was asked for. Readers may still see what was in use then, or written later. */
export interface Moment {
  readonly snapshot: AbstractSnapshot
  readonly position: Position
  /**
   * How often the store had written keys again that a compaction of LevelDB had split between two tables. If that count
   * grows, the snapshot may see an old version of a key.
   */
  readonly repairs: number
}

/**
 * The segment must lie before the checkpoint, because recovery could not read it any more, and before the
 * journal. Resolves with false if the snapshot cannot be trusted.
 */
export async function eraseSegment(
  parts: StoreParts,
  segment: Segment,
  { snapshot, position, repairs }: Moment,
): Promise<boolean> {
  const isLater = ({ offset }: { offset: number }): boolean =>
    segment.number === position.segment && offset >= position.offset
  const ownIn = (groups: WalkedGroup[]) =>
    valuesIn(segment, groups).filter(({ key }) => !parts.journal.has(key))
  const all: SegmentSpan[] = []
  const used: SegmentSpan[][] = []
  let hasGaps = false
  for await (const { groups, damaged } of walk(segment)) {
    const earlier = ownIn(groups.filter((group) => !isLater(group)))
    used.push(
      [...(await usedAmong(parts, earlier, snapshot)), ...ownIn(groups.filter(isLater))].map(
        spanOf,
      ),
    )
    for (const group of groups) {
      // A value before its group is a part of a journal entry.
      for (const value of valuesIn(segment, [group]))
        if (value.offset > group.offset) all.push(spanOf(value))
      await eraseCopies(segment, group)
      await parts.loop.dueTurn()
    }
    if (damaged === undefined) continue
    all.push(damaged)
    hasGaps = true
  }
  if (hasGaps) {
    segment.isDamaged ||= !segment.mayBeTorn
    used.push(await usedIn(parts, segment, snapshot), await usedIn(parts, segment))
  }
  await parts.splitKeys.mend()
  const isTrusted = parts.splitKeys.repairs === repairs
  const kept = used.flat().sort((one, other) => one.offset - other.offset)
  for (const { offset, length } of isTrusted ? without(all, kept) : []) {
    if (length > 0) await segment.overwrite(offset, new Uint8Array(length))
    await parts.loop.dueTurn()
  }
  await segment.syncAll()
  return isTrusted
}

async function eraseCopies(
  segment: Segment,
  { offset, bytes, operations }: WalkedGroup,
): Promise<void> {
  let hasCopies = false
  for (const operation of operations) {
    if (operation.type !== 'put' || operation.value.every((byte) => byte === 0)) continue
    operation.value.fill(0)
    hasCopies = true
  }
  if (!hasCopies) return
  sealGroup(bytes, segment.salt)
  await segment.overwrite(offset, bytes)
}

/** Drops the key, which would keep all bytes in memory that were read with it. */
function spanOf({ offset, length }: SegmentSpan): SegmentSpan {
  return { offset, length }
}

/** Cuts holes into parts. Both are in ascending order. */
function* without(
  parts: readonly SegmentSpan[],
  holes: readonly SegmentSpan[],
): Generator<SegmentSpan> {
  let next = 0
  for (const { offset, length } of parts) {
    let from = offset
    for (; next < holes.length && holes[next]!.offset < offset + length; next++) {
      const hole = holes[next]!
      if (hole.offset > from) yield { offset: from, length: hole.offset - from }
      from = Math.max(from, hole.offset + hole.length)
    }
    yield { offset: from, length: offset + length - from }
  }
}
