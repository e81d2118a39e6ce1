import { join } from 'node:path'
import type { Durability } from '../durability'
import { peerModule } from './peer-module'
import type { BatchStore } from './store'

interface Sqlite {
  pragma(text: string): unknown
  exec(sql: string): unknown
  prepare<Row>(sql: string): Statement<Row>
  transaction<Values extends unknown[]>(
    work: (...values: Values) => void,
  ): (...values: Values) => void
  close(): void
}

interface Statement<Row> {
  /** Whether the statement returns rows. */
  reader: boolean
  run(...values: unknown[]): { lastInsertRowid: number; changes: number }
  get(...values: unknown[]): Row | undefined
  all(...values: unknown[]): Row[]
  iterate(): Iterable<Row>
  pluck(): { get(): number }
}

export function openSqlite(directory: string, durability: Durability, pageBytes = 4096): Sqlite {
  const Database = peerModule<new (path: string) => Sqlite>('better-sqlite3')
  const db = new Database(join(directory, 'events.sqlite'))
  db.pragma(`page_size = ${pageBytes}`)
  db.pragma('journal_mode = WAL')
  db.pragma(`synchronous = ${durability === 'fsync' ? 'FULL' : 'OFF'}`)
  return db
}

/**
 * One row per event, and one transaction per batch. SQLite numbers the rows, which is a third
 * faster than passing the numbers. Pages have 8 KiB, the fastest size for these rows.
 */
export async function openBetterSqlite3(
  directory: string,
  durability: Durability,
): Promise<BatchStore> {
  const db = openSqlite(directory, durability, 8192)
  db.exec('CREATE TABLE events (id INTEGER PRIMARY KEY, payload BLOB NOT NULL)')
  const insert = db.prepare('INSERT INTO events (payload) VALUES (?)')
  return {
    append: db.transaction((payloads: readonly Buffer[]) => {
      for (const payload of payloads) insert.run(payload)
    }),
    count: async () => db.prepare('SELECT count(*) FROM events').pluck().get(),
    close: async () => db.close(),
  }
}
