/** Fills an empty log with the same events, by an import and by large appends. */
import type { PostgresLog } from '@goethe/postgres'
import { orderEvent } from '../../everyday/order-events'
import { mustEqual } from '../../src/measure'
import type { Run, Sample } from '../../src/scenario'
import { type Pool, countOf, createDatabase, withPool } from '../database'
import { numbers, timedLaps } from '../laps'
import type { Workload } from '../scenario'
import { sizesOf } from '../sizes'
import { openLog } from '../stores/goethe'

const eventsOfAppend = 1000
const [importing, appending] = ['Goethe, import', 'Goethe, appends of 1,000']

type Fill = (log: PostgresLog) => Promise<unknown>

export const imports: Workload = {
  name: 'imports',
  title: 'tagged events into an empty log',
  unit: 'events/s',
  stocks: [],
  contestants: [
    { name: importing, run: (run) => measure(run, byImport) },
    { name: appending, run: (run) => measure(run, async (_, count) => byAppends(count)) },
  ],
  goals: [{ ours: importing, theirs: appending, atLeast: 0.5 }],
}

function byAppends(count: number): Fill {
  return async (log) => {
    for (let first = 0; first < count; first += eventsOfAppend) {
      const events = numbers(eventsOfAppend, first).map((order) => {
        return { tags: [`order:${order}`], ...orderEvent(order, 0) }
      })
      await log.append('orders', events)
    }
  }
}

async function byImport(pool: Pool, count: number): Promise<Fill> {
  const chunks: Uint8Array[] = []
  const exported = await openLog(pool, { schema: 'exported' })
  await byAppends(count)(exported)
  await exported.exportTo((chunk) => chunks.push(chunk))
  await exported.close()
  async function* source(): AsyncGenerator<Uint8Array> {
    yield* chunks
  }
  return (log) => log.importFrom(source())
}

/** Each lap fills a new log. */
async function measure(
  run: Run,
  prepare: (pool: Pool, count: number) => Promise<Fill>,
): Promise<Sample[]> {
  const count = sizesOf(run.scale).orders
  return await withPool(await createDatabase(), async (pool) => {
    const fill = await prepare(pool, count)
    return await timedLaps(run, async () => {
      const log = await openLog(pool)
      const start = performance.now()
      await fill(log)
      const rate = (count / (performance.now() - start)) * 1000
      mustEqual('Stored events', await countOf(pool, 'goethe.events'), count)
      await log.close()
      await pool.query('drop schema goethe cascade')
      return { count, rate }
    })
  })
}
