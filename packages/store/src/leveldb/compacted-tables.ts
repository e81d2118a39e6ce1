/** Tells which tables LevelDB may rewrite in a compaction. */
import type { KeyRange } from './flush.js'
import type { ListedTable } from './manifest.js'

/** The compaction of a range of keys, or the one that follows a flush. */
export type Compaction = KeyRange | 'level 0'

/** LevelDB ends a new table before it overlaps more bytes than these in the level below. */
const overlapBytes = 20 * 1024 * 1024

/**
 * A compaction goes down level by level. The tables of level 0 may have any key, so they can reach all of level 1.
 * Further down, it takes the tables that overlap an old or a new table of the range.
 */
export function compactedTables<Table extends ListedTable>(
  tables: readonly Table[],
  compaction: Compaction,
): Table[] {
  const taken = tables.filter(({ level }) => level <= 1)
  if (compaction === 'level 0') return taken
  let [start, end] = compaction
  for (let level = 1; tables.some((table) => table.level >= level); level++) {
    const ofLevel = tables
      .filter((table) => table.level === level)
      .sort((one, other) => one.smallest.compare(other.smallest))
    const before = ofLevel.filter(({ largest }) => largest.compare(start) < 0)
    const after = ofLevel.filter(({ smallest }) => smallest.compare(end) > 0)
    const within = ofLevel.slice(before.length, ofLevel.length - after.length)
    if (level > 1) taken.push(...nearest(before.reverse()), ...within, ...nearest(after))
    for (const { smallest, largest } of within) {
      if (smallest.compare(start) < 0) start = smallest
      if (largest.compare(end) > 0) end = largest
    }
  }
  return taken
}

function nearest<Table extends ListedTable>(tables: readonly Table[]): Table[] {
  let bytes = 0
  return tables.filter((table) => (bytes += table.bytes) - table.bytes <= overlapBytes)
}
