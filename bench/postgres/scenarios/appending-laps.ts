import { mustEqual } from '../../src/measure'
import type { Run, Sample } from '../../src/scenario'
import { type Pool, countOf } from '../database'
import { type Calls, timedLaps } from '../laps'
import type { OrderStoreKind } from '../stores/order-store'

/** Measures laps that append, and checks that the store has gained exactly the events that they count. */
export async function appendingLaps(
  run: Run,
  pool: Pool,
  { eventsTable }: OrderStoreKind,
  lap: (durationMs: number) => Promise<Calls & Pick<Sample, 'metrics'>>,
): Promise<Sample[]> {
  let expected = await countOf(pool, eventsTable)
  const samples = await timedLaps(run, async (durationMs) => {
    const { count, perSecond, metrics = {} } = await lap(durationMs)
    expected += count
    return { count, rate: perSecond, metrics }
  })
  mustEqual('Stored events', await countOf(pool, eventsTable), expected)
  return samples
}
