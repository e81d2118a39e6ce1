import { mustBeOrder } from '../../everyday/order-events'
import type { Sample } from '../../src/scenario'
import { median } from '../../src/statistics'
import { type Pool, withPool } from '../database'
import type { Workload } from '../scenario'
import { allStores, logs } from '../stores/all'
import { type OrderStoreKind, firstNewOrder, mustBeStocked } from '../stores/order-store'

const calls = 21
const ofLoad = 'of a load'
const ofAppend = 'of an append'

export const roundTrips: Workload = {
  name: 'round-trips',
  title: 'round trips',
  unit: 'of a command',
  stocks: allStores,
  contestants: allStores.map((kind) => ({
    name: kind.name,
    once: true,
    run: () => withPool(kind.database, (pool) => count(kind, pool)),
  })),
  goals: logs.flatMap(({ name }) =>
    [ofLoad, ofAppend].map((metric) => ({ ours: name, metric, atMost: 1 })),
  ),
}

/** The server ends each of its answers with the message ReadyForQuery. */
async function count(kind: OrderStoreKind, pool: Pool): Promise<Sample> {
  let answers = 0
  pool.on('connect', ({ connection }) =>
    connection.prependListener('readyForQuery', () => answers++),
  )

  /** The median leaves out the polls and other background work that fall into a few calls. */
  async function roundTripsOf(call: (index: number) => Promise<unknown>): Promise<number> {
    const counts: number[] = []
    while (counts.length < calls) {
      const before = answers
      await call(counts.length)
      counts.push(answers - before)
    }
    return median(counts)
  }

  const store = await kind.open(pool)
  const first = await firstNewOrder(pool)
  const metrics = {
    [ofLoad]: await roundTripsOf(async (order) => mustBeStocked(order, await store.load(order))),
    [ofAppend]: await roundTripsOf((index) => store.place(first + index)),
  }
  const rate = await roundTripsOf(async (index) =>
    mustBeOrder(first + index, await store.command(first + index), 1),
  )
  await store.close()
  return { rate, metrics }
}
