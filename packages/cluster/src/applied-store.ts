/**
 * The state that readers see: the store after some entry of the journal. The member's local
 * database has this state and a note of the last applied entry. An entry and its note are one
 * atomic batch, so that no entry is applied twice or not at all.
 *
 *     '!store!'    the content of the store: an event log
 *     '!cluster!'  'applied': the last applied entry (8 bytes lsn, 8 bytes epoch, CRC-32 of both)
 *                  the journal (`journal/journal-records.ts`)
 *                  'flushed': only in a store that an earlier release ran without segments; see below
 *
 * Entries are applied without a sync, because the journal has them. Segments are the files of the write-ahead log
 * that Goethe's own store has beside LevelDB. A database with segments keeps the order of its writes even if the
 * power fails: what it has when it opens is complete up to its note.
 *
 * Without segments, the note of the last entry may be there although earlier data is missing: LevelDB syncs
 * only its current log file, not the one before, and reads both when it opens. So such a store has a second
 * note, for the last entry of its last flush. The member applies the entries between the two notes again,
 * before anybody reads (`member/reapply.ts`).
 */
import { crc32 } from 'node:zlib'
import { type Database, GoetheError } from '@goethe/core'
import { putNumber, takeNumber, viewOf } from '@goethe/core/internal/format'
import type { AbstractSnapshot } from 'abstract-level'
import type { StoredEntry } from './journal/stored-entry.js'
import type { SnapshotChunk } from './snapshot-source.js'
import { decodeOperations } from './operation-codec.js'
import { type JournalPosition, origin } from './replica/position.js'
import { type LocalDatabase, type Write, views, writeBatch } from './local-database.js'

const recordBytes = 20

/** Bytes of a snapshot in each write. */
const restoreBytes = 4 * 1024 * 1024

export class AppliedStore {
  /** The member's local database. */
  readonly root: LocalDatabase
  /** The part of the database that the entries change. */
  readonly level: ReturnType<typeof sublevelsOf>['store']
  readonly #appliedKey: Uint8Array
  readonly #flushedKey: Uint8Array
  /** True until the first flush of a database that has run without segments. That flush deletes its second note. */
  #ranWithoutSegments = false
  #applied: JournalPosition = origin
  #flushedLsn = 0
  #damage: Error | undefined
  #writing: Promise<void> = Promise.resolve()

  /** Fastest with a database whose encodings are `view`, because all keys and values are bytes. */
  constructor(root: Database) {
    this.root = root as unknown as LocalDatabase
    const { store, cluster } = sublevelsOf(this.root)
    this.level = store
    const keyOf = (name: string): Uint8Array =>
      cluster.prefixKey(new TextEncoder().encode(name), 'view', true)
    this.#appliedKey = keyOf('applied')
    this.#flushedKey = keyOf('flushed')
  }

  /** Opens the database. Rejects with GOETHE_CORRUPT if a note is damaged. */
  async open(options: { createIfMissing?: boolean; errorIfExists?: boolean } = {}): Promise<void> {
    try {
      await this.root.open(options)
    } catch (error) {
      // The level above adds its own message that the database is not open, so throw only the
      // cause.
      throw (error as Error).cause ?? error
    }
    await this.level.open()
    this.#applied = await this.positionAt()
    const flushed = await this.#noteAt(this.#flushedKey)
    // A store without segments that was never flushed has no such note.
    this.#ranWithoutSegments =
      flushed !== origin || (this.root.lacksSegments === true && this.#applied.lsn > 0)
    this.#flushedLsn = this.#ranWithoutSegments ? flushed.lsn : this.#applied.lsn
  }

  /** The last applied entry, which readers see. */
  get applied(): JournalPosition {
    return this.#applied
  }

  /** The last entry up to which the applied state is known to survive a loss of power. */
  get flushedLsn(): number {
    return this.#flushedLsn
  }

  /** The first damage that anybody has found in this store since it was opened. */
  get damage(): Error | undefined {
    return this.#damage ?? this.root.damage
  }

  /** Notes damage that the database cannot see by itself. */
  noteDamage(damage: Error): void {
    this.#damage = this.damage ?? damage
  }

  /** Returns the last applied entry of a snapshot of the database, or of the current state. */
  positionAt(snapshot?: AbstractSnapshot): Promise<JournalPosition> {
    return this.#noteAt(this.#appliedKey, snapshot)
  }

  async #noteAt(key: Uint8Array, snapshot?: AbstractSnapshot): Promise<JournalPosition> {
    const options = snapshot === undefined ? views : { snapshot, ...views }
    const bytes = await this.root.get<Uint8Array, Uint8Array>(key, options)
    if (bytes === undefined) return origin
    const view = viewOf(bytes)
    if (bytes.length !== recordBytes || view.getUint32(16, true) !== crc32(bytes.subarray(0, 16))) {
      throw new GoetheError(
        'GOETHE_CORRUPT',
        'The local store is damaged: the note of an applied entry does not match its checksum',
      )
    }
    return { lsn: takeNumber(view, 0), epoch: takeNumber(view, 8) }
  }

  /**
   * Applies entries that follow the last one, in one atomic step. They need no flush each time,
   * because the journal has them. `flushedLsn` tells which entries the journal still has to keep.
   */
  apply(entries: readonly StoredEntry[], options = { flush: false }): Promise<void> {
    return this.#inOrder(async () => {
      await this.#apply(entries)
      if (options.flush) await this.#flush()
    })
  }

  /**
   * Repeats the operations of entries that were applied after the last flush, because a loss of
   * power may have kept any part of them. The store is correct again after all of them were
   * repeated in order.
   */
  reapply(entries: readonly StoredEntry[]): Promise<void> {
    // This write may give the store its segments. After another crash, only the note tells where to begin again.
    const value = encodePosition({ lsn: this.#flushedLsn, epoch: 0 })
    const note: Write = { type: 'put', key: this.#flushedKey, value }
    return this.#inOrder(() => this.#write([...this.#writesOf(entries), note]))
  }

  /**
   * Writes a snapshot to this empty store, several chunks at a time. All of them are durable before
   * the final note, which marks the store as complete. Resolves to the last entry of the snapshot.
   * Rejects with GOETHE_CORRUPT if the end of the snapshot is missing.
   */
  async restore(chunks: AsyncIterable<SnapshotChunk>): Promise<JournalPosition> {
    let writes: Write[] = []
    let bytes = 0
    let writing: Promise<void> = Promise.resolve()
    // Read the next chunks while the last ones are written.
    const write = async (): Promise<void> => {
      await writing
      writing = this.#write(writes)
      // The next `await writing` reports the error.
      writing.catch(() => {})
      writes = []
      bytes = 0
    }
    try {
      for await (const chunk of chunks) {
        if (chunk.type === 'end') {
          await write()
          await writing
          return await this.#restored(chunk.applied)
        }
        for (const [key, value] of chunk.entries) {
          writes.push({ type: 'put', key: this.level.prefixKey(key, 'view', true), value })
          bytes += key.length + value.length
        }
        if (bytes >= restoreBytes) await write()
      }
    } finally {
      await writing.catch(() => {})
    }
    throw new GoetheError('GOETHE_CORRUPT', 'A snapshot has ended before it was complete')
  }

  /** Writes the note last, so that it never precedes the data that it describes. */
  async #restored(applied: JournalPosition): Promise<JournalPosition> {
    await this.root.sync?.()
    await this.#write(
      [{ type: 'put', key: this.#appliedKey, value: encodePosition(applied) }],
      true,
    )
    this.#applied = applied
    this.#flushedLsn = applied.lsn
    return applied
  }

  /** Makes everything applied so far durable. */
  flush(): Promise<void> {
    return this.#inOrder(() => this.#flush())
  }

  async close(): Promise<void> {
    await this.#writing
    await this.root.close()
  }

  async #apply(entries: readonly StoredEntry[]): Promise<void> {
    const last = entries.at(-1)
    if (last === undefined) return
    if (entries[0]!.lsn !== this.#applied.lsn + 1) {
      throw new GoetheError(
        'GOETHE_INTERNAL',
        `Entry ${entries[0]!.lsn} does not follow the last applied entry, ${this.#applied.lsn}`,
      )
    }
    const writes = this.#writesOf(entries)
    writes.push({ type: 'put', key: this.#appliedKey, value: encodePosition(last) })
    await this.#write(writes)
    this.#applied = { lsn: last.lsn, epoch: last.epoch }
  }

  async #flush(): Promise<void> {
    const position = this.#applied
    if (position.lsn === this.#flushedLsn) return
    if (this.#ranWithoutSegments) await this.#write([{ type: 'del', key: this.#flushedKey }])
    this.#ranWithoutSegments = false
    await this.root.sync?.()
    this.#flushedLsn = position.lsn
  }

  #writesOf(entries: readonly StoredEntry[]): Write[] {
    const writes: Write[] = []
    for (const { operations } of entries) {
      const usual = { within: operations, ...views }
      for (const operation of decodeOperations(operations)) {
        const key = this.level.prefixKey(operation.key, 'view', true)
        if (operation.type === 'del') writes.push({ type: 'del', key })
        else {
          const options = operation.replaces === true ? { replaces: true, ...usual } : usual
          writes.push({ type: 'put', key, value: operation.value, options })
        }
      }
    }
    return writes
  }

  #write(writes: readonly Write[], sync = false): Promise<void> {
    return writeBatch(this.root, writes, sync)
  }

  /** Runs one write at a time, because the database may reorder concurrent ones. */
  #inOrder(write: () => Promise<void>): Promise<void> {
    const done = this.#writing.then(write)
    this.#writing = done.catch(() => {})
    return done
  }
}

function sublevelsOf(root: LocalDatabase) {
  const bytes = views as { keyEncoding: 'view'; valueEncoding: 'view' }
  return {
    store: root.sublevel<Uint8Array, Uint8Array>('store', bytes),
    cluster: root.sublevel<Uint8Array, Uint8Array>('cluster', bytes),
  }
}

function encodePosition({ lsn, epoch }: JournalPosition): Uint8Array {
  const bytes = new Uint8Array(recordBytes)
  const view = viewOf(bytes)
  putNumber(view, 0, lsn)
  putNumber(view, 8, epoch)
  view.setUint32(16, crc32(bytes.subarray(0, 16)), true)
  return bytes
}
