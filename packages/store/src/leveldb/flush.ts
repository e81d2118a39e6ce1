/**
 * Makes LevelDB write its buffer to a table, and proves that it did. `compactRange` reports no errors, and
 * skips the buffer if its request joins another write. But LevelDB deletes a write-ahead log only after it
 * has synced both the table with its entries and the MANIFEST that names this table.
 */
import type { ClassicLevel } from 'classic-level'
import { levelZeroTablesMax } from './due-compaction.js'
import { levelFilesIn } from './file-names.js'
import { randomBytes } from '../system/builtins.js'

type Level = ClassicLevel<Uint8Array, Uint8Array>

export type KeyRange = readonly [start: Uint8Array, end: Uint8Array]

/**
 * A compaction of this range has nothing to do but to write the buffer. The range ends before it
 * begins, because a table may span any single key.
 */
const noKeys: KeyRange = [Uint8Array.of(255), Uint8Array.of(0)]

const attemptsMax = 5

/** True if the table of the next flush may make LevelDB compact by itself. */
export function flushMayCompact(level: Level): boolean {
  return Number(level.getProperty('leveldb.num-files-at-level0')) + 1 >= levelZeroTablesMax
}

/**
 * Resolves when durable tables have all earlier writes, and the range is compacted. The result is the number
 * of the first log that LevelDB still needs.
 */
export async function flushLevel(level: Level, range?: KeyRange): Promise<number> {
  const before = (await levelFilesIn(level.location)).logs.at(-1)?.number
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    await level.compactRange(...(range ?? noKeys))
    const first = (await levelFilesIn(level.location)).logs[0]?.number
    const isProven = before !== undefined && first !== undefined && first > before
    // After a failed compaction, LevelDB rejects every write with its error.
    if (!isProven || range !== undefined) await level.del(unusedKey(range ?? noKeys))
    if (isProven) return first
  }
  throw new Error(`LevelDB has not written its buffer to a table in ${level.location}`)
}

function unusedKey([start]: KeyRange): Uint8Array {
  return Buffer.concat([start, randomBytes(16)])
}
