import { monitorEventLoopDelay } from 'node:perf_hooks'
import { setImmediate, setTimeout } from 'node:timers/promises'
import { eachInFlight } from '../events/in-flight'
import { lapsInRound, measureLaps } from '../src/laps'
import { mustEqual } from '../src/measure'
import type { Run, Sample, Scenario } from '../src/scenario'
import { long, longOrders, usual, usualOrders } from './data-sets'
import { mustBeOrder } from './order-events'
import { popularCommands } from './popular-orders'
import { type Measure, type Stocked, againstTable, contestants, orderAt } from './stocked-shops'

type Call = (stocked: Stocked, index: number) => Promise<unknown>

const warmUpLaps = 3
const delayP99 = 'delay p99 ms'
const longestDelay = 'longest delay ms'

export const orderScenarios: readonly Scenario[] = [
  {
    name: 'first-append',
    title: 'append the first event of an order',
    unit: 'events/s',
    data: usualOrders,
    contestants: contestants(usual, firstAppends, { writes: true }),
    goals: againstTable(0.8),
  },
  {
    name: 'popular-commands',
    title: 'commands, most of them on a tenth of the orders',
    unit: 'commands/s',
    data: usualOrders,
    contestants: contestants(usual, popularCommands, { writes: true }),
    goals: againstTable(1.8),
  },
  {
    name: 'replay',
    title: 'replay all events',
    unit: 'events/s',
    data: usualOrders,
    contestants: contestants(usual, replays),
    goals: againstTable(1),
  },
  {
    // Measures the time between the ticks of a 1 ms timer during 2,000 commands, without laps.
    name: 'event-loop',
    title: 'delay of the event loop during commands',
    unit: 'commands/s',
    data: usualOrders,
    charted: [delayP99, longestDelay],
    contestants: contestants(usual, loopDelay, { writes: true }),
    goals: [],
  },
  {
    name: 'load-long',
    title: 'load an order of 1,000 events for the first time',
    unit: 'loads/s',
    data: longOrders,
    contestants: contestants(long, calls(load, 5)),
    goals: againstTable(0.5),
  },
]

/** Each call has another index, also in the warm-up. */
function calls(call: Call, inLap: number): Measure {
  return async (stocked, run) => {
    const lap = (number: number) =>
      eachInFlight(inLap, 1, (index) => call(stocked, number * inLap + index))
    await eachInFlight(warmUpLaps, 1, (number) => lap(lapsInRound + number))
    return measureLaps(run, inLap, lap)
  }
}

async function load({ shop, orders, steps }: Stocked, index: number) {
  const order = orderAt(index, orders)
  const events = await shop.load(order)
  mustBeOrder(order, events, steps)
  return events
}

async function command(stocked: Stocked, index: number) {
  await stocked.shop.appendAfter(orderAt(index, stocked.orders), await load(stocked, index))
}

async function firstAppends(stocked: Stocked, run: Run) {
  const { shop, orders } = stocked
  const samples = await calls(async (_, index) => shop.append(orders + index, 0), 300)(stocked, run)
  mustBeOrder(orders, await shop.load(orders), 1)
  return samples
}

function replays({ shop, orders, steps }: Stocked, run: Run) {
  async function replay() {
    let sum = 0
    await shop.replay(({ step }) => (sum += step + 1))
    mustEqual('Sum of the steps', sum, (orders * steps * (steps + 1)) / 2)
  }
  return measureLaps(run, orders * steps, replay, 2)
}

/** Each command begins in a turn of its own, as a request to a web server does. */
async function loopDelay(stocked: Stocked): Promise<Sample> {
  const count = 2000
  await eachInFlight(count / 4, 1, (index) => command(stocked, count + index))
  const delays = monitorEventLoopDelay({ resolution: 1 })
  delays.enable()
  // The monitor measures from its first tick on.
  await setTimeout(2)
  const start = performance.now()
  await eachInFlight(count, 1, (index) => command(stocked, index).then(() => setImmediate()))
  const rate = (count / (performance.now() - start)) * 1000
  delays.disable()
  return {
    rate,
    metrics: { [delayP99]: delays.percentile(99) / 1e6, [longestDelay]: delays.max / 1e6 },
  }
}
