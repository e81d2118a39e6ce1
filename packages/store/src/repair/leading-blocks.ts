/** Reads a table of LevelDB that has lost its index. Only its checksum tells where a block ends. */
import { checkedLength } from '../leveldb/checksum.js'
import type { LevelEntry } from '../leveldb/entries.js'
import { Table } from '../leveldb/table.js'

const typeBytes = 1
const checksumBytes = 4

/** Yields the entries of the blocks before the first damage. Returns undefined if these are all. */
export function* leadingBlocks(
  file: Buffer,
): Generator<LevelEntry[], { lastKey: Buffer | undefined } | undefined, undefined> {
  const table = new Table(file)
  let lastKey: Buffer | undefined
  for (let offset = 0; ;) {
    const length = checkedLength(file, offset)
    if (length === undefined) return { lastKey: lastKey && Buffer.from(lastKey) }
    let entries: LevelEntry[]
    try {
      entries = table.entries({ offset, length: length - typeBytes })
    } catch (error) {
      // The filter follows the last block with entries, and has another format.
      if (error instanceof RangeError) return undefined
      throw error
    }
    yield entries
    lastKey = entries.at(-1)?.key
    offset += length + checksumBytes
  }
}
