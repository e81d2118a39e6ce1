/** Plain tables with a fitting index for each call. SQLite and PostgreSQL run the same statements, which they prepare once. */
import { newPool } from '../postgres/database'
import { openSqlite } from '../src/stores/better-sqlite3'

export type Query = (text: string, ...values: unknown[]) => Promise<Record<string, unknown>[]>

export interface Tables {
  query: Query
  close(): Promise<void>
}

const schemaWith = (id: string): string => `
  create table if not exists events
    (id ${id} primary key, topic text, key text, ms bigint, parcel text, data text, unique (topic, key));
  create index if not exists by_topic on events (topic, id);
  create index if not exists by_topic_and_time on events (topic, ms);
  create index if not exists by_parcel on events (parcel, ms);
  create index if not exists by_time on events (ms);
  create table if not exists cursors (prefix text primary key, position bigint);
  create table if not exists letters (id integer primary key, outcome text)`

export function sqliteTables(directory: string): Tables {
  const db = openSqlite(directory, 'fsync')
  db.exec(schemaWith('integer'))
  const prepare = (text: string) => db.prepare<Record<string, unknown>>(text)
  const statements = new Map<string, ReturnType<typeof prepare>>()
  return {
    async query(text, ...values) {
      const statement = statements.getOrInsertComputed(text, prepare)
      const named = Object.fromEntries(values.map((value, index) => [index + 1, value]))
      if (statement.reader) return statement.all(named)
      statement.run(named)
      return []
    },
    close: async () => db.close(),
  }
}

export async function postgresTables(database: string): Promise<Tables> {
  const pool = newPool(database)
  await pool.query(schemaWith('bigserial'))
  const names = new Map<string, string>()
  return {
    async query(text, ...values) {
      const name = names.getOrInsert(text, `statement ${names.size}`)
      return (await pool.query<Record<string, unknown>>({ name, text }, values)).rows
    },
    close: () => pool.end(),
  }
}
