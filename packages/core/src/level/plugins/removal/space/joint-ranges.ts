/** Joins ranges of removed events that are too small for compactions of their own, as those of short topics are. */
import { compactionBytesMin, removedBlockBytes } from '../tuning.js'
import { compareBytes } from '../../../store/keyspace.js'
import type { EmptyRange } from '../../../store/removed-events.js'
import type { StoreCompaction } from '../../../store/store-compaction.js'

export interface SizedRange {
  readonly range: EmptyRange
  readonly bytes: number
  /** The number of deleted blocks, if they were counted. */
  readonly entries?: number
}

/** A compaction also rewrites the events between the ranges, so it must free this share. */
const removedShareMin = 0.25

export function bytesOfAll(ranges: readonly SizedRange[]): number {
  return ranges.reduce((sum, { bytes }) => sum + bytes, 0)
}

/** Whether a compaction frees enough. Each block also leaves entries in the indexes and in a commit. */
export function areLarge(ranges: readonly SizedRange[]): boolean {
  const entries = ranges.reduce((sum, range) => sum + (range.entries ?? 0), 0)
  return bytesOfAll(ranges) + entries * removedBlockBytes >= compactionBytesMin
}

/** Yields groups of neighbours that are worth a compaction, with the range around each group. */
export async function* jointRanges<Part extends SizedRange>(
  compaction: StoreCompaction,
  ranges: readonly Part[],
): AsyncGenerator<{ range: EmptyRange; parts: Part[] }, void, undefined> {
  const bytes = bytesOfAll(ranges)
  if (ranges.length < 2 || !areLarge(ranges)) return
  const parts = [...ranges].sort((one, other) => compareBytes(one.range.gte, other.range.gte))
  const range = { gte: parts[0]!.range.gte, lte: parts.at(-1)!.range.lte }
  if (bytes >= removedShareMin * (await compaction.sizeOf(range))) return yield { range, parts }
  const middle = parts.length >>> 1
  yield* jointRanges(compaction, parts.slice(0, middle))
  yield* jointRanges(compaction, parts.slice(middle))
}
