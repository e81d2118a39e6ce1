/** The stores of a service for devices. All sync each write. */
import type { EventQuery, LogEvent, NewEvent } from '@goethe/core'
import { openSqlite } from '../src/stores/better-sqlite3'
import { sum } from '../src/statistics'
import { type Reading, devices } from './readings'

type Result<Value> = Promise<Value> | Value

export interface ReadingStore {
  /** Stores batches that arrive at the same time, each atomically. Returns the number of readings whose keys were new. */
  add(batches: readonly Reading[][]): Result<number>
  /** The device's last value up to this time. */
  valueAt(device: string, timeMs: number): Result<number | undefined>
  latestValue(device: string): Result<number | undefined>
  /** The sum of the values of all devices in a period. */
  sumOf(sinceMs: number, untilMs: number): Result<number>
  close(): Result<void>
}

export interface StoreKind {
  name: string
  open(directory: string): Result<ReadingStore>
}

export const goethe: StoreKind = { name: 'Goethe', open: openGoethe }
export const table: StoreKind = {
  name: 'better-sqlite3',
  open: (directory) => openTable(directory, false),
}
export const groupingTable: StoreKind = {
  name: 'better-sqlite3, shared transactions',
  open: (directory) => openTable(directory, true),
}

const topic = 'readings'
const type = 'MeterRead'

async function openGoethe(directory: string): Promise<ReadingStore> {
  const log = await (await import('@goethe/store')).openLog(directory)
  const eventOf = ({ key, timeMs, device, wattHours }: Reading): NewEvent => ({
    type,
    tags: [`device:${device}`],
    data: { device, wattHours },
    time: new Date(timeMs),
    key,
  })
  const matchOf = (device: string): EventQuery => ({ types: [type], tags: [`device:${device}`] })
  const valueOf = (event: LogEvent | undefined): number | undefined =>
    (event?.data as Reading | undefined)?.wattHours
  return {
    async add(batches) {
      const appends = batches.map((readings) => log.append(topic, readings.map(eventOf)))
      return sum((await Promise.all(appends)).map(({ count }) => count))
    },
    async valueAt(device, timeMs) {
      const options = { nearest: 'previous', match: matchOf(device) } as const
      return valueOf(await log.seek(topic, new Date(timeMs), options))
    },
    latestValue: async (device) =>
      valueOf(await log.seek(topic, 'latest', { match: matchOf(device) })),
    async sumOf(sinceMs, untilMs) {
      const period = { since: new Date(sinceMs), until: new Date(untilMs) }
      let total = 0
      for await (const events of log.read(topic, period).batches())
        for (const event of events) total += valueOf(event)!
      return total
    },
    close: () => log.close(),
  }
}

/** The table has no index on the time alone, so it reads a period device by device. */
function openTable(directory: string, sharesTransactions: boolean): ReadingStore {
  const db = openSqlite(directory, 'fsync')
  db.exec(`CREATE TABLE IF NOT EXISTS events
      (id INTEGER PRIMARY KEY, key TEXT UNIQUE, ms INTEGER, device TEXT, type TEXT, data TEXT);
    CREATE INDEX IF NOT EXISTS by_device ON events (device, ms)`)
  const insert = db.prepare('INSERT OR IGNORE INTO events VALUES (NULL, ?, ?, ?, ?, ?)')
  const select = (rest: string) =>
    db.prepare<{ data: string }>(`SELECT data FROM events WHERE device = ? ${rest}`)
  const previous = select('AND ms <= ? ORDER BY ms DESC LIMIT 1')
  const latest = select('ORDER BY ms DESC LIMIT 1')
  const between = select('AND ms >= ? AND ms < ? ORDER BY ms')
  const valueOf = (row: { data: string } | undefined): number | undefined =>
    row && (JSON.parse(row.data) as Reading).wattHours
  let added = 0
  const insertAll = db.transaction((readings: readonly Reading[]) => {
    for (const { key, timeMs, device, wattHours } of readings)
      added += insert.run(key, timeMs, device, type, JSON.stringify({ device, wattHours })).changes
  })
  return {
    add(batches) {
      added = 0
      for (const readings of sharesTransactions ? [batches.flat()] : batches) insertAll(readings)
      return added
    },
    valueAt: (device, timeMs) => valueOf(previous.get(device, timeMs)),
    latestValue: (device) => valueOf(latest.get(device)),
    sumOf(sinceMs, untilMs) {
      let total = 0
      for (const device of devices)
        for (const row of between.all(device, sinceMs, untilMs)) total += valueOf(row)!
      return total
    },
    close: () => db.close(),
  }
}
