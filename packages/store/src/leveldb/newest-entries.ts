/** Finds the newest versions of some keys in the files of an open LevelDB, whatever its levels say. */
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { damageError, damagedAt, missing } from '../damage.js'
import { hasCode } from '../system/files.js'
import { listLevelFiles } from './check-files.js'
import { type LevelEntry, entriesOfBatch } from './entries.js'
import { recordsOf } from './records.js'
import { Table } from './table.js'

const attemptsMax = 20

/** Resolves with an entry for each key that some file has. */
export async function newestEntries(
  directory: string,
  keys: readonly Buffer[],
): Promise<(LevelEntry | undefined)[]> {
  for (let attempt = 1; ; attempt++) {
    try {
      const newest: (LevelEntry | undefined)[] = []
      for await (const entries of candidates(directory, keys)) {
        for (const entry of entries) {
          const at = keys.findIndex((key) => key.equals(entry.key))
          if (at >= 0 && entry.sequence > (newest[at]?.sequence ?? -1)) newest[at] = entry
        }
      }
      return newest
    } catch (error) {
      // A compaction has replaced a file meanwhile.
      if (!hasCode(error, 'ENOENT') || attempt === attemptsMax) throw error
    }
  }
}

async function* candidates(
  directory: string,
  keys: readonly Buffer[],
): AsyncGenerator<LevelEntry[]> {
  const files = await listLevelFiles(directory)
  if (files === undefined) throw damageError(missing(join(directory, 'CURRENT')))
  if ('message' in files) throw damageError(files.message)
  const hasKey = (from: Buffer, to: Buffer): boolean =>
    keys.some((key) => key.compare(from) >= 0 && key.compare(to) <= 0)
  for (const { name } of files.logs) {
    for (const record of recordsOf(await readFile(join(directory, name)))) {
      if (record.type !== 'intact' || !keys.some((key) => record.bytes.includes(key))) continue
      yield entriesOfBatch(record.bytes)
    }
  }
  for (const { path, smallest, largest } of files.tables) {
    if (!hasKey(smallest, largest)) continue
    const table = new Table(await readFile(path))
    for (const block of table.blocks()) {
      if (!block.hasEntries || !hasKey(block.from ?? smallest, block.to ?? largest)) continue
      if (!block.isIntact)
        throw damageError(damagedAt(path, block.offset, 'a block does not match its checksum'))
      yield table.entries(block)
    }
  }
}
