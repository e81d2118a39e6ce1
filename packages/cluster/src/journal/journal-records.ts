/**
 * A member's journal of replicated writes as keys of a database: one for each entry, and the head, which says which
 * entries count. An `lsn` is the number of an entry, and an epoch is the term of the leader that has written it.
 */
import { type Database, GoetheError } from '@goethe/core'
import { type LocalDatabase, type Write, views, writeBatch } from '../local-database.js'
import type { EpochHistory } from '../replica/epoch-history.js'
import type { JournalPosition } from '../replica/position.js'
import type { StoredEntry } from './stored-entry.js'
import { decodeChecked, encodeChecked } from '../disk/whole-file.js'
import { entryKey, headKey } from '../member-keys.js'

export interface JournalHead {
  readonly storeId: string
  /** Grows with each durable change. */
  readonly version: number
  /** The last entry before the journal. */
  readonly base: JournalPosition
  /** The last entry of each epoch in it. */
  readonly ends: readonly JournalPosition[]
}

const lsnMax = Number.MAX_SAFE_INTEGER

/** Entries that are read or deleted at a time. */
const entriesMax = 1000

export class JournalRecords {
  readonly #database: LocalDatabase

  constructor(database: Database) {
    this.#database = database as unknown as LocalDatabase
  }

  async head(): Promise<JournalHead | undefined> {
    const bytes = await this.#database.get<Uint8Array, Uint8Array>(headKey, views)
    if (bytes === undefined) return undefined
    const text = decodeChecked(bytes)
    if (text === undefined) throw damagedJournal('its head does not match its checksum')
    return JSON.parse(text) as JournalHead
  }

  /** Writes the head and the entries, all or nothing. */
  write(head: JournalHead, entries: readonly StoredEntry[]): Promise<void> {
    const writes = entries.map(({ lsn, operations }): Write => {
      return { type: 'put', key: entryKey(lsn), value: operations }
    })
    writes.push({ type: 'put', key: headKey, value: encodeChecked(JSON.stringify(head)) })
    return writeBatch(this.#database, writes)
  }

  /** Separate from `write`, so that the member applies earlier entries while the disk works. */
  async sync(): Promise<void> {
    await this.#database.sync?.()
  }

  /** Reads at least one entry, and beyond that up to `bytesMax` bytes. */
  async read(epochs: EpochHistory, from: number, bytesMax: number): Promise<StoredEntry[]> {
    const range = {
      gte: entryKey(from),
      lte: entryKey(epochs.last.lsn),
      highWaterMarkBytes: bytesMax,
    }
    const iterator = this.#database.iterator<Uint8Array, Uint8Array>({ ...range, ...views })
    let found: [Uint8Array, Uint8Array][]
    try {
      found = await iterator.nextv(entriesMax)
    } finally {
      await iterator.close()
    }
    const entries: StoredEntry[] = []
    let bytes = 0
    for (const [key, operations] of found) {
      const lsn = from + entries.length
      bytes += operations.length
      if (!entryKey(lsn).equals(key) || (lsn > from && bytes > bytesMax)) break
      entries.push({ lsn, epoch: epochs.epochAt(lsn), operations })
    }
    if (entries.length === 0) throw damagedJournal(`entry ${from} is missing`)
    return entries
  }

  /** Deletes the entries after one, up to another. */
  async delete(after: number, last: number): Promise<void> {
    for (let lsn = after; lsn < last;) {
      const length = Math.min(entriesMax, last - lsn)
      const writes = Array.from({ length }, (): Write => ({ type: 'del', key: entryKey(++lsn) }))
      await writeBatch(this.#database, writes)
    }
  }

  /** Deletes whatever entries there are outside of a journal. */
  async keepOnly({ base, last }: EpochHistory): Promise<void> {
    await this.#database.clear({ gt: entryKey(0), lte: entryKey(base.lsn), ...views })
    await this.#database.clear({ gt: entryKey(last.lsn), lte: entryKey(lsnMax), ...views })
  }
}

export function damagedJournal(what: string): GoetheError {
  return new GoetheError('GOETHE_CORRUPT', `The journal is damaged: ${what}`)
}
