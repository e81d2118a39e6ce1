import { type OrderEvent, orderEvent } from '../../everyday/order-events'
import type { Queryable } from '../database'
import { stocked, streamOf } from './order-store'

const insert = 'insert into events (stream, version, type, data) values'
const appendQuery = { name: 'append', text: `${insert} ($1, $2, $3, $4)` }
const loadQuery = {
  name: 'load',
  text: 'select id, type, data from events where stream = $1 order by version',
}

/**
 * A table as a team would write it, with prepared statements. It has no conditions on tags. Its ids
 * have gaps and may commit out of order, so a reader cannot follow them safely.
 */
export const eventsTable = stocked({
  name: 'events table',
  database: 'events_table',
  eventsTable: 'events',
  create: (pool) =>
    pool.query(`create table events (
      id bigserial primary key, stream text, version int, type text,
      at timestamptz default now(), data jsonb, unique (stream, version))`),
  open(pool) {
    const load = async (order: number) =>
      (await pool.query<OrderEvent>({ ...loadQuery }, [streamOf(order)])).rows
    return {
      load,
      async command(order) {
        const events = await load(order)
        await append(pool, order, events.length)
        return events
      },
      place: (order) => append(pool, order, 0),
      placeWithin: (client, order) => append(client, order, 0),
      appendToEach(orders, step) {
        const rows = orders.map(
          (_, row) => `(${[1, 2, 3, 4].map((n) => `$${row * 4 + n}`).join()})`,
        )
        return pool.query(
          `${insert} ${rows.join()}`,
          orders.flatMap((order) => rowOf(order, step)),
        )
      },
      close: () => Promise.resolve(),
    }
  },
})

/** `pg` writes the values into the query that it gets, so each call needs a copy. */
function append(target: Queryable, order: number, step: number): Promise<unknown> {
  return target.query({ ...appendQuery }, rowOf(order, step))
}

function rowOf(order: number, step: number): unknown[] {
  const { type, data } = orderEvent(order, step)
  return [streamOf(order), step, type, JSON.stringify(data)]
}
