/**
 * The interface that the log needs from its database. Every store of abstract-level 3 has it:
 * classic-level, memory-level, browser-level, a sublevel of one, or your own store. The types are
 * structural and declare only the members that the log calls, so that a store fits with any types
 * of keys and values and any copy of abstract-level.
 */
import type { BucketCopy, ImmediateAccess, OwnFiles, Replica, Segments } from './capabilities.js'
import type { IndexedEvents } from './event-index.js'

/** An abstract-level store, or a sublevel of one. It extends the capabilities that only Goethe's own stores have. */
export interface Database
  extends
    ImmediateAccess<ByteOperation>,
    IndexedEvents,
    OwnFiles,
    Segments,
    Replica<Database>,
    BucketCopy {
  readonly supports: DatabaseFeatures
  /** 'open' while it can be used. */
  readonly status: string
  /** Does nothing if the database is open. */
  open(): Promise<void>
  close(): Promise<void>
  /** Resolves to undefined if there is no such key. */
  get(key: Uint8Array, options: DatabaseReadOptions): Promise<unknown>
  /** Values in the order of the keys. */
  getMany(keys: Uint8Array[], options: DatabaseReadOptions): Promise<unknown[]>
  iterator(options: DatabaseRangeOptions): DatabaseIterator
  /** Called only if `supports.explicitSnapshots` is true. */
  snapshot(): DatabaseSnapshot
  /** Creates an atomic batch. */
  batch(): DatabaseBatch
  keyEncoding(): { readonly name: string }
  valueEncoding(): { readonly name: string }
  /** The database emits `write` after each write. */
  on(event: 'write', listener: (operations: WrittenOperation[]) => void): unknown
  off(event: 'write', listener: (operations: WrittenOperation[]) => void): unknown
  /**
   * The database emits `closed` when it has closed. The log uses this only for a database in a
   * directory.
   */
  on(event: 'closed', listener: () => void): unknown
  off(event: 'closed', listener: () => void): unknown
  /**
   * Disk space of the keys from `start` up to `end`, in bytes. Only LevelDB and its relatives have
   * this.
   */
  approximateSize?(start: Uint8Array, end: Uint8Array, options: EncodingOptions): Promise<number>
  /**
   * Rewrites the entries between two keys without the deleted ones. Only LevelDB and its relatives
   * have this.
   */
  compactRange?(
    start: Uint8Array,
    end: Uint8Array,
    options: EncodingOptions & { erases?: boolean },
  ): Promise<void>
}

/** A store of any version of abstract-level, or a sublevel of one. The log adapts it if it lacks a part of `Database`. */
export interface AnyDatabase extends Omit<Database, 'supports' | 'snapshot'> {
  readonly supports: Omit<DatabaseFeatures, 'events'> & { readonly events?: object }
  snapshot?(): DatabaseSnapshot
}

/** The features of a database: abstract-level's manifest, and some that Goethe adds. */
export interface DatabaseFeatures {
  /** Without 'view' and 'buffer', the log encodes its keys and values as text. */
  readonly encodings: { readonly view?: boolean; readonly buffer?: boolean }
  /** abstract-level has the `write` event since version 2. */
  readonly events?: { readonly write?: boolean }
  /** False if the database keeps its entries only in memory. */
  readonly permanence?: boolean
  /** False if an iterator sees the writes that follow its creation, as in browser-level. */
  readonly snapshots?: boolean
  readonly explicitSnapshots?: boolean
  /** Only LevelDB and its relatives declare this, and only they honour `sync`. */
  readonly createIfMissing?: boolean
  /**
   * Added by Goethe: the database carries out batches in the order of the calls, and none after a
   * failed one. So the log may have several batches in flight. A power cut loses only the last batches, so a sync
   * also covers all earlier ones.
   */
  readonly orderedBatches?: boolean
  /**
   * Added by Goethe: the database keeps large values in files of its own, which LevelDB does not know.
   */
  readonly segments?: boolean
  /** Added by Goethe: the database is replicated and has the method `confirm`. */
  readonly confirm?: boolean
}

/** Encodings of keys and values, as abstract-level takes them: by name, or as an object of its own. */
export interface EncodingOptions {
  keyEncoding?: string | object | undefined
  valueEncoding?: string | object | undefined
}

export interface DatabaseReadOptions extends EncodingOptions {
  snapshot?: DatabaseSnapshot | undefined
  /** Added by Goethe: a database with segments returns a damaged value as empty bytes, and reads on. */
  emptyIfDamaged?: boolean | undefined
}

export interface DatabaseRangeOptions extends DatabaseReadOptions {
  gt?: Uint8Array | undefined
  gte?: Uint8Array | undefined
  lt?: Uint8Array | undefined
  lte?: Uint8Array | undefined
  /** Reads in descending order. Default: false. */
  reverse?: boolean | undefined
  /** Maximum number of entries; -1, the default, for all. */
  limit?: number | undefined
  /** False to read keys only. Default: true. */
  values?: boolean | undefined
}

export interface DatabaseIterator {
  /** The next entry, of a key and a value; undefined at the end. */
  next(): Promise<unknown>
  /** Up to `size` entries; none at the end. */
  nextv(size: number): Promise<unknown[]>
  close(): Promise<void>
}

/** The database at one moment. */
export interface DatabaseSnapshot {
  close(): Promise<void>
}

export interface DatabaseBatch {
  put(key: unknown, value: unknown, options?: OperationOptions): unknown
  del(key: unknown, options?: OperationOptions): unknown
  /** Added by Goethe: takes all operations at once, without encodings. Returns false if it cannot. */
  setBytes?(operations: readonly ByteOperation[]): boolean
  /** With `sync`, resolves once the batch is on the disk, if the database supports that. */
  write(options: { sync: boolean }): Promise<void>
  /** Drops a batch that was not written. */
  close(): Promise<void>
}

/** The encodings with which the log reads and writes: bytes, as they are stored. */
export const views = { keyEncoding: 'view', valueEncoding: 'view' } as const

/** The options of the log's reads. It verifies each value, so a damaged one need not fail the others. */
export const readViews = { ...views, emptyIfDamaged: true } as const

/** The options of a write to a key that may have a large value. */
export const replacing = { ...views, replaces: true } as const

/** Options of one operation in a batch. */
export interface OperationOptions extends EncodingOptions {
  /** The sublevel of the database that key and value belong to. */
  sublevel?: AnyDatabase | undefined
  /** Added by Goethe: the key may have a large value already. Only a database with segments uses this. */
  replaces?: boolean | undefined
  /** The entry of a member's journal of which the value is a view. The database may have its bytes already. */
  within?: Uint8Array | undefined
  /** Added by Goethe: the CRC-32 of the value, for a database that keeps it. */
  checksum?: number | undefined
}

/** True for the operations of the log itself; those of an application may need encodings and prefixes. */
export function isOfLog(options: OperationOptions | undefined): boolean {
  return options === undefined || options.checksum !== undefined || options.replaces === true
}

/** An operation with its complete key. */
export type ByteOperation =
  | { type: 'put'; key: Uint8Array; value: Uint8Array; options?: OperationOptions }
  | { type: 'del'; key: Uint8Array; options?: OperationOptions }

/** An operation as the `write` event reports it. */
export interface WrittenOperation {
  type: string
  encodedKey?: unknown
  encodedValue?: unknown
  /** Added by Goethe: true if neither the database nor another listener keeps the memory of the value. */
  isReleased?: boolean | undefined
  /** Added by Goethe: true if the write has only the result of several batches, in the order of the keys. */
  isResult?: boolean | undefined
}

/**
 * Returns the database that contains a sublevel, and the sublevel's prefix; '' if the database is
 * not a sublevel.
 */
export function rootOf(database: AnyDatabase): { root: AnyDatabase; prefix: string } {
  const sublevel = database as Partial<{
    db: AnyDatabase
    prefix: string
    prefixKey(key: string, format: 'utf8'): string
  }>
  const { db, prefix } = sublevel
  // Other stores have a `db` or a `prefix` too, and abstract-level 1 has no `parent`.
  return db && prefix && sublevel.prefixKey?.('', 'utf8') === prefix
    ? { root: db, prefix }
    : { root: database, prefix: '' }
}
