import { alternateLaps } from '../src/laps'
import type { Lap } from '../src/meter'
import type { Run, Sample } from '../src/scenario'
import { sizesOf } from './sizes'

/**
 * Warms up with a longer lap, and then measures laps in turn with the other contestants. The laps
 * have a duration instead of a count, because the rates of the contestants are far apart.
 */
export async function timedLaps(
  run: Run,
  lap: (durationMs: number) => Promise<Lap>,
): Promise<Sample[]> {
  const { warmUpMs, lapMs, laps } = sizesOf(run.scale)
  await lap(warmUpMs)
  return alternateLaps(run, laps, () => lap(lapMs))
}

export interface Calls {
  count: number
  perSecond: number
}

/** Lets each client make one call after the other for a while, and then waits for the last ones. */
export async function callsOf<Client>(
  clients: readonly Client[],
  durationMs: number,
  call: (client: Client) => Promise<unknown>,
): Promise<Calls> {
  let count = 0
  const start = performance.now()
  await Promise.all(
    clients.map(async (client) => {
      for (; performance.now() < start + durationMs; count++) await call(client)
    }),
  )
  return { count, perSecond: (count / (performance.now() - start)) * 1000 }
}

export const numbers = (count: number, first = 0): number[] =>
  Array.from({ length: count }, (_, index) => first + index)
