/** The same few calls on the log and on bare stores. The bare stores do less: one key or row for each event, and no checksum. */
import { ClassicLevel } from 'classic-level'
import { MemoryLevel } from 'memory-level'
import type { Durability } from '../durability'
import { earlierPackages, ownPackages } from '../earlier-version'
import { openSqlite } from './better-sqlite3'

export interface PlainStore {
  /** Appends events at a time. `timeMs` must grow with each call. */
  append(timeMs: number, payloads: readonly Buffer[]): Promise<unknown> | void
  /** The time of the event that is closest to a time. */
  closest(timeMs: number): Promise<number> | number
  read(timeMs: number, limit: number, reverse: boolean): Promise<unknown[]> | unknown[]
  /** Reads the next events, and stores the position after each of them. Returns their number. */
  consume(limit: number): Promise<number> | number
  close(): Promise<void> | void
}

interface Opening {
  directory: string
  durability: Durability
  earlier?: string | undefined
}

export type PlainStoreName = keyof typeof plainStores

export const plainStores = {
  Goethe: (opening: Opening) => openGoethe(opening, undefined),
  'Goethe, earlier': (opening: Opening) =>
    openGoethe(opening, undefined, earlierPackages(opening.earlier!)),
  'Goethe on classic-level': (opening: Opening) =>
    openGoethe(opening, new ClassicLevel(opening.directory)),
  'Goethe on memory-level': (opening: Opening) => openGoethe(opening, new MemoryLevel()),
  'classic-level': ({ directory, durability }: Opening) =>
    openLevel(new ClassicLevel<string, Buffer>(directory, { valueEncoding: 'buffer' }), durability),
  'memory-level': () =>
    openLevel(new MemoryLevel<string, Buffer>({ valueEncoding: 'buffer' }), 'os'),
  'better-sqlite3': openTable,
}

const topic = 'readings'

async function openGoethe(
  { directory, durability }: Opening,
  database: ClassicLevel | MemoryLevel | undefined,
  packages = ownPackages,
): Promise<PlainStore> {
  const [{ EventLog, systemClock }, { openLog }] = [await packages.core(), await packages.store()]
  let nowMs = Date.now()
  const options = { durability, clock: { ...systemClock(), now: () => BigInt(nowMs) * 1_000_000n } }
  const log = await (database ? EventLog.open(database, options) : openLog(directory, options))
  return {
    append(timeMs, payloads) {
      nowMs = timeMs
      return log.append(topic, payloads)
    },
    async closest(timeMs) {
      const event = await log.seek(topic, new Date(timeMs), { nearest: 'closest' })
      return Number(event!.id / 1_000_000n)
    },
    read: (timeMs, limit, reverse) =>
      log.read(topic, { from: new Date(timeMs), limit, reverse }).toArray(),
    async consume(limit) {
      const cursor = log.cursor(topic, 'billing')
      let count = 0
      for await (const event of cursor.read({ limit })) {
        await cursor.commit(event)
        count++
      }
      return count
    },
    close: () => log.close(),
  }
}

/** A bare store numbers the events of one millisecond. An append has at most so many. */
const idsPerMs = 1000

function closerMs(timeMs: number, previousId: number, nextId: number): number {
  const id = timeMs * idsPerMs
  return Math.floor((nextId - id <= id - previousId ? nextId : previousId) / idsPerMs)
}

async function openLevel(
  level: ClassicLevel<string, Buffer> | MemoryLevel<string, Buffer>,
  durability: Durability,
): Promise<PlainStore> {
  const db = level as ClassicLevel<string, Buffer>
  await db.open()
  const sync = durability === 'fsync'
  // A put without options is faster.
  const put = (key: string, value: Buffer) =>
    sync ? db.put(key, value, { sync }) : db.put(key, value)
  const keyOf = (timeMs: number, at = 0) => `t:${timeMs * idsPerMs + at}`
  const read = (timeMs: number, limit: number, reverse: boolean) =>
    db
      .iterator(reverse ? { lte: keyOf(timeMs), reverse, limit } : { gte: keyOf(timeMs), limit })
      .all()
  const idAt = async (timeMs: number, reverse: boolean) =>
    Number((await read(timeMs, 1, reverse))[0]![0].slice(2))
  return {
    append(timeMs, payloads) {
      if (payloads.length === 1) return put(keyOf(timeMs), payloads[0]!)
      const batch = db.batch()
      for (const [at, payload] of payloads.entries()) batch.put(keyOf(timeMs, at), payload)
      return batch.write({ sync })
    },
    closest: async (timeMs) =>
      closerMs(timeMs, await idAt(timeMs, true), await idAt(timeMs, false)),
    read,
    async consume(limit) {
      const gt = (await db.get('cursor'))?.toString() ?? 't:'
      let count = 0
      for await (const [key] of db.iterator({ gt, limit })) {
        await put('cursor', Buffer.from(key))
        count++
      }
      return count
    },
    close: () => db.close(),
  }
}

async function openTable({ directory, durability }: Opening): Promise<PlainStore> {
  const db = openSqlite(directory, durability)
  db.exec(`CREATE TABLE IF NOT EXISTS events (id INTEGER PRIMARY KEY, payload BLOB NOT NULL);
    CREATE TABLE IF NOT EXISTS cursors (name TEXT PRIMARY KEY, id INTEGER NOT NULL) WITHOUT ROWID`)
  const prepare = (sql: string) => db.prepare<{ id: number }>(sql)
  const insert = prepare('INSERT INTO events VALUES (?, ?)')
  // SQLite would plan the statement again for each value of a plain parameter in LIMIT.
  const later = prepare('SELECT * FROM events WHERE id >= ? ORDER BY id LIMIT ? + 0')
  const earlier = prepare('SELECT * FROM events WHERE id <= ? ORDER BY id DESC LIMIT ? + 0')
  const position = prepare("SELECT id FROM cursors WHERE name = 'billing'")
  const move = prepare("REPLACE INTO cursors VALUES ('billing', ?)")
  const insertAll = (timeMs: number, payloads: readonly Buffer[]) => {
    for (const [at, payload] of payloads.entries()) insert.run(timeMs * idsPerMs + at, payload)
  }
  const inTransaction = db.transaction(insertAll)
  const read = (timeMs: number, limit: number, reverse: boolean) =>
    (reverse ? earlier : later).all(timeMs * idsPerMs, limit)
  return {
    append: (timeMs, payloads) =>
      (payloads.length === 1 ? insertAll : inTransaction)(timeMs, payloads),
    closest: (timeMs) =>
      closerMs(timeMs, read(timeMs, 1, true)[0]!.id, read(timeMs, 1, false)[0]!.id),
    read,
    consume(limit) {
      const rows = later.all((position.all()[0]?.id ?? 0) + 1, limit)
      for (const { id } of rows) move.run(id)
      return rows.length
    },
    close: () => db.close(),
  }
}
