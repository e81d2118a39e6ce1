/**
 * Frees the disk space of deleted entries. LevelDB only marks an entry as deleted. It frees the
 * bytes when it rewrites their files, which it does by itself only when other entries are written.
 */
import { type Database, type DatabaseBatch, views } from './database.js'
import { compactionBytesMax } from '../limits.js'
import { idBytes } from '../format/record.js'
import type { EmptyRange } from './removed-events.js'

type CompactingDatabase = Database & Required<Pick<Database, 'approximateSize' | 'compactRange'>>

/**
 * Appended to a key, these bytes make a key that no entry ever has, because blocks end with an id.
 */
const unusedEnd = new Uint8Array(idBytes + 1)

export class StoreCompaction {
  readonly #database: CompactingDatabase
  readonly #prefix: Uint8Array

  private constructor(database: CompactingDatabase, prefix: Uint8Array) {
    this.#database = database
    this.#prefix = prefix
  }

  /** Returns undefined if the store has no compaction. A replica compacts its local copy. */
  static of(root: Database): StoreCompaction | undefined {
    const { database, prefix } = root.localCopy ?? { database: root, prefix: new Uint8Array(0) }
    const { approximateSize, compactRange } = database
    return approximateSize === undefined || compactRange === undefined
      ? undefined
      : new StoreCompaction(database as CompactingDatabase, prefix)
  }

  /**
   * Disk space between two keys, in bytes, without entries that are only in the write-ahead log.
   */
  sizeOf({ gte, lte }: EmptyRange): Promise<number> {
    return this.#database.approximateSize(this.#unused(gte), this.#unused(lte), views)
  }

  /** Splits a range into parts of at most `compactionBytesMax`, unless a single value is larger. */
  parts(range: EmptyRange): AsyncGenerator<EmptyRange, void, undefined> {
    // The length of a block's key, if the range covers a whole topic.
    return this.#parts(range, Math.max(range.gte.length, range.lte.length) + idBytes)
  }

  async *#parts(range: EmptyRange, keyLength: number): AsyncGenerator<EmptyRange, void, undefined> {
    const isLarge = (await this.sizeOf(range)) > compactionBytesMax
    const middle = isLarge ? between(range, keyLength) : undefined
    if (middle === undefined) {
      yield range
      return
    }
    yield* this.#parts({ gte: range.gte, lte: middle }, keyLength)
    yield* this.#parts({ gte: middle, lte: range.lte }, keyLength)
  }

  /** Frees the space of deleted entries, except for a rest that LevelDB does not reach. */
  compact({ gte, lte }: EmptyRange, erases = false): Promise<void> {
    return this.#database.compactRange(this.#unused(gte), this.#unused(lte), { ...views, erases })
  }

  /**
   * Removes every byte of deleted entries, except those that an open snapshot still sees. A
   * compaction merges files into those of the next level and leaves the last level as it is. So
   * `erase` first writes the memory and the write-ahead log to a file. Then it writes deletions at
   * both ends of the range: they form a newer file, and LevelDB merges all older files between them
   * with it.
   */
  async erase(range: EmptyRange): Promise<void> {
    await this.compact({ gte: range.gte, lte: range.gte })
    const batch: DatabaseBatch = this.#database.batch()
    batch.del(this.#unused(range.gte), views)
    batch.del(this.#unused(range.lte), views)
    await batch.write({ sync: false })
    await this.compact(range, true)
  }

  #unused(key: Uint8Array): Uint8Array {
    const unused = new Uint8Array(this.#prefix.length + key.length + unusedEnd.length)
    unused.set(this.#prefix)
    unused.set(key, this.#prefix.length)
    return unused
  }
}

/**
 * Returns a key about half-way between two others, computed from up to 8 bytes after their common
 * prefix. Undefined if there is none of at most `keyLength` bytes.
 */
function between({ gte, lte }: EmptyRange, keyLength: number): Uint8Array | undefined {
  let common = 0
  while (common < keyLength && (gte[common] ?? 0) === (lte[common] ?? 0)) common++
  const end = Math.min(common + idBytes, keyLength)
  const first = numberIn(gte, common, end)
  let middle = (first + numberIn(lte, common, end)) / 2n
  if (middle <= first) return undefined
  const key = new Uint8Array(end)
  key.set(gte.subarray(0, common))
  for (let at = end - 1; at >= common; at--, middle >>= 8n) key[at] = Number(middle & 0xffn)
  return key
}

/** Reads bytes as a big-endian number, with zeros after the end of the key. */
function numberIn(key: Uint8Array, start: number, end: number): bigint {
  let number = 0n
  for (let at = start; at < end; at++) number = (number << 8n) | BigInt(key[at] ?? 0)
  return number
}
