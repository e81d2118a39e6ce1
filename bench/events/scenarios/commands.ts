import { Latencies } from '../../server/latencies'
import { measureCalls, timedCalls } from '../../server/timed-calls'
import { measureRate, mustEqual, rateOf, withMetrics } from '../../src/measure'
import type { Contestant, RatioGoal, Run, Sample, Scenario } from '../../src/scenario'
import { emmettGoethe, emmettPostgreSql, emmettSqlite } from '../contestants/emmett'
import { eventsTable } from '../contestants/events-table'
import { embeddedByTag, embeddedByTopic, servedByTag, servedByTopic } from '../contestants/goethe'
import { eachInFlight } from '../in-flight'
import { firstItems } from '../order'
import type { OrderStore, OrderStoreKind } from '../order-store'

const orders = 10_000
const inFlight = 100

/**
 * The commands go through the orders in steps of this prime number. So two commands in flight never
 * change the same order, and every contestant does the same work: none has to repeat commands.
 */
const step = 7919

/**
 * What an application with event sourcing does all day: it loads the events of an order, decides,
 * and appends an event on the condition that nobody else has changed the order.
 */
export const commandsScenario: Scenario = {
  name: 'commands',
  title: `commands on 10,000 orders, ${inFlight} in flight, fsync`,
  unit: 'commands/s',
  contestants: [
    ...[embeddedByTag, embeddedByTopic, servedByTag, servedByTopic].map((kind) => contestant(kind)),
    ...[emmettSqlite, emmettPostgreSql, eventsTable].map((kind) => contestant(kind)),
    contestant(emmettGoethe, { once: true }),
  ],
  goals: [
    ...[embeddedByTag, embeddedByTopic].flatMap((ours) => [
      goal(ours, emmettSqlite, 5),
      goal(ours, emmettPostgreSql, 5),
      goal(ours, eventsTable, 3),
    ]),
    ...[servedByTag, servedByTopic].map((ours) => goal(ours, emmettPostgreSql, 2)),
  ],
}

/** Only the first command of each order, for which no earlier one has loaded the events. */
export const firstCommandsScenario: Scenario = {
  name: 'first-commands',
  title: `first commands on 10,000 orders, ${inFlight} in flight, fsync`,
  unit: 'commands/s',
  contestants: [embeddedByTag, embeddedByTopic, servedByTag, servedByTopic, eventsTable].map(
    (kind) => ({ name: kind.name, run: (run) => measureFirst(kind, run) }),
  ),
  goals: [
    ...[embeddedByTag, embeddedByTopic].map((ours) => goal(ours, eventsTable, 2)),
    ...[servedByTag, servedByTopic].map((ours) => goal(ours, eventsTable, 1)),
  ],
}

function contestant(kind: OrderStoreKind, options: { once?: boolean } = {}): Contestant {
  return { name: kind.name, ...options, run: (run) => measure(kind, run) }
}

function goal(ours: OrderStoreKind, theirs: OrderStoreKind, atLeast: number): RatioGoal {
  return { ours: ours.name, theirs: theirs.name, atLeast }
}

async function openFilled(kind: OrderStoreKind, { directory, scale }: Run) {
  const count = scale.events(orders)
  const store = await kind.open(directory)
  await store.fill(count)
  const addItem = (index: number) => store.addItem((index * step) % count)
  return { store, count, addItem, firstCommands: () => eachInFlight(count, inFlight, addItem) }
}

async function measureFirst(kind: OrderStoreKind, run: Run): Promise<Sample> {
  const { store, count, firstCommands } = await openFilled(kind, run)
  const sample = await measureRate(count, firstCommands)
  if (run.verify) {
    mustEqual(
      'Items in all orders',
      await countItems(store, count),
      count * (firstItems.length + 1),
    )
  }
  await store.close()
  return sample
}

async function measure(kind: OrderStoreKind, run: Run): Promise<Sample> {
  const { scale, verify } = run
  const { store, count, addItem, firstCommands } = await openFilled(kind, run)
  const firstRate = await rateOf(count, firstCommands)
  const warmUp = await timedCalls(addItem, inFlight, scale.durationMs(2000))
  const latencies = new Latencies()
  const timed = async (index: number) => {
    const start = performance.now()
    await addItem(index)
    latencies.add(start)
  }
  const { calls, sample } = await measureCalls(timed, inFlight, scale.durationMs(5000))
  if (verify) {
    const expected = count * (firstItems.length + 1) + warmUp.calls + calls
    mustEqual('Items in all orders', await countItems(store, count), expected)
  }
  await store.close()
  return withMetrics(sample, { ...latencies.metrics(), 'first commands/s': firstRate })
}

/** Also checks that no event is missing, because `load` refuses such an order. */
async function countItems(store: OrderStore, count: number): Promise<number> {
  let items = 0
  await eachInFlight(count, inFlight, async (order) => {
    const { lines } = await store.load(order)
    items += lines
  })
  return items
}
