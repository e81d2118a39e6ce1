import type { Contestant, Scenario } from '../src/scenario'
import { median } from '../src/statistics'
import { type Pool, withPool } from './database'
import { withDistance } from './server'

const roundTrip = 'ms for select 1'
const probes = 101

/** Returns the scenario with a database that is 1 ms away, and whose disk is as fast as before. */
export function distant<Near extends Scenario>(
  near: Near,
): Near & { environment: typeof withDistance } {
  return {
    ...near,
    name: `${near.name}-distant`,
    title: `${near.title}, 1 ms away`,
    environment: withDistance,
    contestants: near.contestants.map(withRoundTrip),
  }
}

/** The proxy oversleeps by an amount that depends on the machine, so each result states the real time. */
function withRoundTrip(contestant: Contestant): Contestant {
  return {
    ...contestant,
    async run(run) {
      const roundTripMs = await withPool('postgres', measureRoundTrip)
      return [await contestant.run(run)].flat().map((sample) => ({
        ...sample,
        metrics: { ...sample.metrics, [roundTrip]: roundTripMs },
      }))
    },
  }
}

async function measureRoundTrip(pool: Pool): Promise<number> {
  const timesMs: number[] = []
  while (timesMs.length < probes) {
    const start = performance.now()
    await pool.query('select 1')
    timesMs.push(performance.now() - start)
  }
  return median(timesMs)
}
