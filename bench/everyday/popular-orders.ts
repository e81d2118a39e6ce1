import { eachInFlight } from '../events/in-flight'
import { measureLaps } from '../src/laps'
import type { Run, Sample } from '../src/scenario'
import { mustBeOrder } from './order-events'
import { type Stocked, orderAt } from './stocked-shops'

const inFlight = 32
const commandsInLap = 1000

/**
 * A tenth of the orders gets nine commands in ten. The orders of each group take turns, so no two commands in flight
 * conflict. The warm-up gives each popular order about two commands.
 */
export async function popularCommands(
  { shop, orders, steps }: Stocked,
  run: Run,
): Promise<Sample[]> {
  const popular = Math.floor(orders / 10)
  const counts = new Uint32Array(orders).fill(steps)
  let [ofPopular, ofOthers] = [0, 0]
  async function command(index: number): Promise<void> {
    const rank =
      index % 10 === 0 ? popular + (ofOthers++ % (orders - popular)) : ofPopular++ % popular
    const order = orderAt(rank, orders)
    mustBeOrder(order, await shop.command(order), counts[order]!++)
  }
  await eachInFlight(Math.ceil((2 * popular) / 0.9), inFlight, command)
  return measureLaps(run, commandsInLap, () => eachInFlight(commandsInLap, inFlight, command))
}
