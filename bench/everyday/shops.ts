import { type EventLog, type LogEvent, decide } from '@goethe/core'
import type { Durability } from '../src/durability'
import { openSqlite } from '../src/stores/better-sqlite3'
import { type OrderEvent, orderEvent } from './order-events'

/** Stores the events of orders. */
export interface Shop {
  append(order: number, step: number): unknown
  /** Appends an event to each order, as calls do that run at the same time. */
  appendTogether(orders: readonly number[], step: number): unknown
  load(order: number): Promise<OrderEvent[]> | OrderEvent[]
  /** Appends the next event on the condition that the order has only the events that `load` returned. */
  appendAfter(order: number, loaded: readonly OrderEvent[]): unknown
  /** Loads an order and appends its next event, on the same condition. Returns the events before. */
  command(order: number): Promise<OrderEvent[]> | OrderEvent[]
  replay(see: (data: OrderEvent['data']) => void): unknown
  close(): unknown
}

export interface ShopKind {
  name: string
  open(directory: string, durability: Durability): Promise<Shop> | Shop
}

const streamOf = (order: number) => `order-${order}`
const tagsOf = (order: number) => [`order:${order}`]

export const byTag = onLog('Goethe, by tag', true)
export const byTopic = onLog('Goethe, a topic for each', false)
export const table: ShopKind = { name: 'better-sqlite3', open: openTable }

function onLog(name: string, hasTags: boolean): ShopKind {
  return {
    name,
    async open(directory, durability) {
      const { openLog } = await import('@goethe/store')
      return shopOn(await openLog(directory, { durability }), hasTags)
    },
  }
}

export function shopOn(log: EventLog, hasTags: boolean): Shop {
  const topicOf = hasTags ? () => 'orders' : streamOf
  const selection = (order: number) => ({ match: { tags: tagsOf(order) } })
  const eventOf = (order: number, step: number) =>
    hasTags ? { ...orderEvent(order, step), tags: tagsOf(order) } : orderEvent(order, step)
  const append = (order: number, step: number) => log.append(topicOf(order), eventOf(order, step))
  return {
    append,
    appendTogether: (orders, step) => Promise.all(orders.map((order) => append(order, step))),
    load: (order) =>
      log.read<OrderEvent>(topicOf(order), hasTags ? selection(order) : {}).toArray(),
    appendAfter(order, loaded: readonly (OrderEvent & Pick<LogEvent, 'id'>)[]) {
      const conditions = hasTags
        ? { unless: { ...selection(order), after: loaded.at(-1)!.id } }
        : { expect: loaded.length }
      return log.append(topicOf(order), eventOf(order, loaded.length), conditions)
    },
    async command(order) {
      const events = {
        match: hasTags ? selection(order).match : undefined,
        initial: (): OrderEvent[] => [],
        evolve: (all: OrderEvent[], event: LogEvent) => [...all, event as OrderEvent],
      }
      return (await decide(log, topicOf(order), events, ({ length }) => eventOf(order, length)))
        .state
    },
    async replay(see) {
      for await (const { data } of log.read<OrderEvent>('*')) see(data)
    },
    close: () => log.close(),
  }
}

interface Row {
  type: string
  data: string
}

function openTable(directory: string, durability: Durability): Shop {
  const db = openSqlite(directory, durability)
  db.exec(`CREATE TABLE IF NOT EXISTS events (
    id INTEGER PRIMARY KEY, stream TEXT, version INTEGER, type TEXT, time INTEGER, data TEXT,
    UNIQUE (stream, version))`)
  const insert = db.prepare('INSERT INTO events VALUES (NULL, ?, ?, ?, ?, ?)')
  const ofStream = db.prepare<Row>(
    'SELECT id, type, data FROM events WHERE stream = ? ORDER BY version',
  )
  const all = db.prepare<Row>('SELECT id, stream, type, data FROM events ORDER BY id')
  const dataOf = (row: Row) => JSON.parse(row.data) as OrderEvent['data']
  const load = (order: number) =>
    ofStream.all(streamOf(order)).map((row) => ({ type: row.type, data: dataOf(row) }))
  function append(order: number, step: number) {
    const { type, data } = orderEvent(order, step)
    insert.run(streamOf(order), step, type, Date.now(), JSON.stringify(data))
  }
  return {
    append,
    appendTogether: db.transaction((orders: readonly number[], step: number) => {
      for (const order of orders) append(order, step)
    }),
    load,
    command(order) {
      const loaded = load(order)
      append(order, loaded.length)
      return loaded
    },
    appendAfter: (order, loaded) => append(order, loaded.length),
    replay(see) {
      for (const row of all.iterate()) see(dataOf(row))
    },
    close: () => db.close(),
  }
}
