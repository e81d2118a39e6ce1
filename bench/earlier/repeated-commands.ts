/**
 * Commands that come back to the same orders, without the option `cache`. There are 1,000 orders of 8 to 17
 * events, and 32 commands are in flight.
 */
import type * as Core from '@goethe/core'
import type * as Emmett from '@goethe/emmett'
import { eachInFlight } from '../events/in-flight'
import { type OrderEvent, orderEvent } from '../everyday/order-events'
import { measureLaps } from '../src/laps'
import { mustEqual } from '../src/measure'
import type { Run, Sample } from '../src/scenario'

/** Counts the events of an order, and appends the next one. Resolves with the count. */
type Command = (order: number) => Promise<number>

const orders = 1000
const inFlight = 32
const warmUpLaps = 8

/** Each lap gives every order one command. */
export async function repeatedCommands(
  log: Core.EventLog,
  run: Run,
  command: Command,
): Promise<Sample[]> {
  const lap = (events: number): Promise<void> =>
    eachInFlight(orders, inFlight, async (order) =>
      mustEqual('Events of an order', await command(order), events),
    )
  await eachInFlight(warmUpLaps, 1, lap)
  const samples = await measureLaps(run, orders, (number) => lap(warmUpLaps + number))
  await log.close()
  return samples
}

export function withDecide({ decide }: typeof Core, log: Core.EventLog, hasTags: boolean): Command {
  return async (order) => {
    const tags = hasTags ? [`order:${order}`] : undefined
    const { state } = await decide(
      log,
      hasTags ? 'orders' : `order-${order}`,
      { match: tags && { tags }, initial: () => 0, evolve },
      (count) => ({ tags, ...orderEvent(order, count) }),
    )
    return state
  }
}

export function withEmmett({ getGoetheEventStore }: typeof Emmett, log: Core.EventLog): Command {
  const store = getGoetheEventStore(log)
  return async (order) => {
    const stream = `order-${order}`
    const { state, currentStreamVersion } = await store.aggregateStream(stream, {
      initialState: () => 0,
      evolve,
    })
    await store.appendToStream(stream, [orderEvent(order, state)], {
      expectedStreamVersion: currentStreamVersion,
    })
    return state
  }
}

function evolve(count: number, { data }: { data: unknown }): number {
  mustEqual('Step of an event', (data as OrderEvent['data']).step, count)
  return count + 1
}
