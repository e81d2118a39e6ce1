/**
 * Frees the disk space of deleted entries. LevelDB only marks an entry as deleted. It frees the
 * bytes when it rewrites their files, which it does by itself only when other entries are written.
 */
import { type Database, type DatabaseSnapshot, views } from './database.js'
import { compactionBytesMax } from './tuning.js'
import { idBytes } from '../../contract/format/record.js'
import type { EmptyRange } from './removed-events.js'

type CompactingDatabase = Database & Required<Pick<Database, 'approximateSize' | 'compactRange'>>

/** A key right behind this one that no entry ever has, because blocks end with ':' and an id. */
export function unusedKey(key: Uint8Array): Uint8Array {
  const unused = new Uint8Array(key.length + idBytes + 1)
  unused.set(key)
  return unused
}

export class StoreCompaction {
  readonly #database: CompactingDatabase
  readonly #prefix: Uint8Array
  readonly #root: Database

  private constructor(root: Database, database: CompactingDatabase, prefix: Uint8Array) {
    this.#root = root
    this.#database = database
    this.#prefix = prefix
  }

  /** Returns undefined if the store has no compaction. A replica compacts its local copy. */
  static of(root: Database): StoreCompaction | undefined {
    const { database, prefix } = root.localCopy ?? { database: root, prefix: new Uint8Array(0) }
    const { approximateSize, compactRange } = database
    return approximateSize === undefined || compactRange === undefined
      ? undefined
      : new StoreCompaction(root, database as CompactingDatabase, prefix)
  }

  /**
   * Disk space between two keys, in bytes, without entries that are only in the write-ahead log.
   */
  sizeOf({ gte, lte }: EmptyRange): Promise<number> {
    return this.#database.approximateSize(this.#unused(gte), this.#unused(lte), views)
  }

  /** Splits a range into parts of at most `bytesMax`, unless a single value is larger. */
  parts(
    range: EmptyRange,
    bytesMax = compactionBytesMax,
  ): AsyncGenerator<EmptyRange, void, undefined> {
    // The length of a block's key, if the range covers a whole topic.
    return this.#parts(range, Math.max(range.gte.length, range.lte.length) + idBytes, bytesMax)
  }

  async *#parts(
    range: EmptyRange,
    keyLength: number,
    bytesMax: number,
  ): AsyncGenerator<EmptyRange, void, undefined> {
    const isLarge = (await this.sizeOf(range)) > bytesMax
    const middle = isLarge ? between(range, keyLength) : undefined
    if (middle === undefined) {
      yield range
      return
    }
    yield* this.#parts({ gte: range.gte, lte: middle }, keyLength, bytesMax)
    yield* this.#parts({ gte: middle, lte: range.lte }, keyLength, bytesMax)
  }

  /** Frees the space of deleted entries, except for a rest that LevelDB does not reach. */
  compact({ gte, lte }: EmptyRange): Promise<void> {
    return this.#database.compactRange(this.#unused(gte), this.#unused(lte), {
      ...views,
      erases: false,
    })
  }

  /** Has LevelDB write its memory to a table, and remove its write-ahead log and all unused files. */
  flush(): Promise<void> {
    const beyondAllKeys = Uint8Array.of(255)
    return this.compact({ gte: beyondAllKeys, lte: beyondAllKeys })
  }

  /**
   * Erases deleted values from the segments, the files for large values. With `insists`, a replica's journal must
   * release them too. Resolves with false if it still needs some, and with true for a store without segments.
   */
  async eraseSegments(insists: boolean): Promise<boolean> {
    const release = async (): Promise<void> => this.#root.localCopy?.releaseJournal?.()
    return this.#database.erase?.(insists ? release : undefined) ?? true
  }

  /**
   * Calls the listener when an open iterator or snapshot keeps a segment from being deleted. Returns a function that
   * removes the listener, or undefined for a store without segments.
   */
  onKeptSpace(listener: () => void): (() => void) | undefined {
    return this.#database.onKeptSpace?.(listener)
  }

  /** Before abstract-level 3, only an iterator holds a snapshot of LevelDB. */
  snapshot(): DatabaseSnapshot {
    const database = this.#database
    return database.supports.explicitSnapshots ? database.snapshot() : database.iterator(views)
  }

  /** Deletes keys from the copy of this replica alone. */
  async removeLocally(keys: readonly Uint8Array[]): Promise<void> {
    const batch = this.#database.batch()
    for (const key of keys) batch.del(this.#local(key), views)
    await batch.write({ sync: false })
  }

  #unused(key: Uint8Array): Uint8Array {
    return unusedKey(this.#local(key))
  }

  #local(key: Uint8Array): Uint8Array {
    return Uint8Array.of(...this.#prefix, ...key)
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
