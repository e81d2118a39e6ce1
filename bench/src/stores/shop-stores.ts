/** The same questions to a log and to a table. The table does less: it verifies no checksum. */
import { earlierPackages, ownPackages } from '../earlier-version'
import { payloadBatches } from '../payloads'
import { openSqlite } from './better-sqlite3'

export type ShopCall =
  | 'read-129'
  | 'period'
  | 'sequence'
  | 'break'
  | 'type'
  | 'list-seek'
  | 'list'
  | 'prefix'
  | 'all'
  | 'newest'

interface Question {
  timeMs: number
  /** A sequence of the topic `prices`. */
  sequence: number
  /** Three topics. Without its last character, the first one is the prefix of ten. */
  users: string[]
}

type Answer = ({ sequence: number } | undefined)[]
type Appends = readonly { topic: string; types: string[] }[]

export interface ShopStore {
  /** Commits an event of 100 bytes for each type. `timeMs` must grow with each call. */
  append(timeMs: number, appends: Appends): Promise<unknown> | void
  calls: Record<ShopCall, (question: Question) => Promise<Answer> | Answer>
  close(): Promise<void> | void
}

const payloads = payloadBatches(100).flat()
let payloadCount = 0
const nextPayload = (): Buffer => payloads[payloadCount++ % payloads.length]!
const prefixOf = (users: string[]): string => users[0]!.slice(0, -1)

export async function openShopLog(directory: string, earlier?: string): Promise<ShopStore> {
  const packages = earlier === undefined ? ownPackages : earlierPackages(earlier)
  const [{ systemClock }, { openLog }] = [await packages.core(), await packages.store()]
  let nowMs = Date.now()
  const clock = { ...systemClock(), now: () => BigInt(nowMs) * 1_000_000n }
  const log = await openLog(directory, { durability: 'os', clock })
  const read = (...call: Parameters<typeof log.read>) => log.read(...call).toArray()
  return {
    append(timeMs, appends) {
      nowMs = timeMs
      return log.appendAll(
        appends.map(({ topic, types }) => ({
          topic,
          payloads: types.map((type) => ({ type, payload: nextPayload() })),
        })),
      )
    },
    calls: {
      'read-129': ({ timeMs }) => read('prices', { from: new Date(timeMs), limit: 129 }),
      period: ({ timeMs }) =>
        read('prices', { since: new Date(timeMs), until: new Date(timeMs + 1000) }),
      sequence: ({ sequence }) => read('prices', { from: sequence, limit: 10 }),
      async break({ timeMs }) {
        for await (const event of log.read('prices', { from: new Date(timeMs) })) return [event]
        return []
      },
      type: ({ timeMs }) =>
        read('prices', { from: new Date(timeMs), limit: 10, match: { types: ['Withdrawn'] } }),
      'list-seek': async ({ timeMs, users }) => [await log.seek(users, new Date(timeMs))],
      list: ({ timeMs, users }) => read(users, { from: new Date(timeMs), limit: 10 }),
      prefix: ({ timeMs, users }) =>
        read({ prefix: prefixOf(users) }, { from: new Date(timeMs), limit: 10 }),
      all: ({ timeMs }) => read('*', { from: new Date(timeMs), limit: 10 }),
      newest: () => read('*', { reverse: true, limit: 10 }),
    },
    close: () => log.close(),
  }
}

/** The table numbers the events of one millisecond. */
const idOf = (timeMs: number): number => timeMs * 1000

export async function openShopTable(directory: string): Promise<ShopStore> {
  const db = openSqlite(directory, 'os')
  // As much as the log's caches have by default.
  db.pragma('cache_size = -131072')
  db.exec(`CREATE TABLE IF NOT EXISTS events (id INTEGER PRIMARY KEY, topic TEXT, sequence INTEGER, type TEXT, payload BLOB);
    CREATE INDEX IF NOT EXISTS topics ON events (topic, id);
    CREATE INDEX IF NOT EXISTS sequences ON events (topic, sequence);
    CREATE INDEX IF NOT EXISTS types ON events (topic, type, id)`)
  const insert = db.prepare('INSERT INTO events VALUES (?, ?, ?, ?, ?)')
  const sequences = new Map<string, number>()
  const select = (rest: string, valuesOf = ({ timeMs }: Question): unknown[] => [idOf(timeMs)]) => {
    const statement = db.prepare<{ sequence: number }>(`SELECT * FROM events ${rest}`)
    return (question: Question) => statement.all(...valuesOf(question))
  }
  const prices = "WHERE topic = 'prices' AND"
  const ofList = (limit: number) =>
    select(
      `INDEXED BY topics WHERE topic IN (?, ?, ?) AND id >= ? ORDER BY id LIMIT ${limit}`,
      ({ timeMs, users }) => [...users, idOf(timeMs)],
    )
  return {
    append: db.transaction((timeMs: number, appends: Appends) => {
      let id = idOf(timeMs)
      for (const { topic, types } of appends) {
        let sequence = sequences.get(topic) ?? 0
        for (const type of types) insert.run(id++, topic, ++sequence, type, nextPayload())
        sequences.set(topic, sequence)
      }
    }),
    calls: {
      'read-129': select(`${prices} id >= ? ORDER BY id LIMIT 129`),
      period: select(`${prices} id >= ? AND id < ? ORDER BY id`, ({ timeMs }) => [
        idOf(timeMs),
        idOf(timeMs + 1000),
      ]),
      sequence: select(`${prices} sequence >= ? ORDER BY sequence LIMIT 10`, ({ sequence }) => [
        sequence,
      ]),
      break: select(`${prices} id >= ? ORDER BY id LIMIT 1`),
      type: select(`${prices} type = 'Withdrawn' AND id >= ? ORDER BY id LIMIT 10`),
      'list-seek': ofList(1),
      list: ofList(10),
      prefix: select(
        'INDEXED BY topics WHERE topic >= ? AND topic < ? AND id >= ? ORDER BY id LIMIT 10',
        ({ timeMs, users }) => [prefixOf(users), `${prefixOf(users)}~`, idOf(timeMs)],
      ),
      all: select('WHERE id >= ? ORDER BY id LIMIT 10'),
      newest: select('ORDER BY id DESC LIMIT 10', () => []),
    },
    close: () => db.close(),
  }
}
