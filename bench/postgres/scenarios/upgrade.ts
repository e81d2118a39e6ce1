/** How long the appends of the last release wait while the present code upgrades the schema of their log. */
import { setTimeout as sleep } from 'node:timers/promises'
import type * as Postgres from '@goethe/postgres'
import type * as ReleasedEngine from '../../../scripts/programs/released-engine.ts'
import { mustEqual } from '../../src/measure'
import type { Run, Sample } from '../../src/scenario'
import { type Pool, addressOf, createDatabase, withPool } from '../database'
import type { Workload } from '../scenario'

const slowest = 'ms of the slowest append'
const sizes = { '200,000 events': 200_000, '2 million events': 2_000_000 }
/** The appends run this long before the upgrade, and after it. */
const marginMs = 500

export const upgrade: Workload = {
  name: 'upgrade',
  title: 'upgrade of the schema under the last release',
  unit: 'ms',
  stocks: [],
  contestants: Object.entries(sizes).map(([name, events]) => ({
    name,
    run: (run) => measure(run, events),
  })),
  goals: Object.keys(sizes).map((ours) => ({ ours, metric: slowest, atMost: 1500 })),
  charted: [slowest],
}

async function measure({ scale }: Run, events: number): Promise<Sample> {
  const { upgradeSchema } = await import('@goethe/postgres')
  const { openPostgresLog } = await earlierRelease()
  const database = await createDatabase()
  return withPool(database, async (pool) => {
    const log = await openPostgresLog(pool)
    await log.cursor('jobs', 'worker').seek('start')
    await fill(pool, scale.isQuick ? events / 20 : events)
    let appended = 0
    let slowestMs = 0
    async function appendUntil(end: Promise<unknown>): Promise<void> {
      let isOver = false
      const ended = end.finally(() => (isOver = true))
      const append = async (): Promise<void> => {
        while (!isOver) {
          const start = performance.now()
          await log.append('live', { type: 'Noted', tags: ['kind:note'] }, { expect: appended++ })
          slowestMs = Math.max(slowestMs, performance.now() - start)
        }
      }
      await Promise.all([ended, append()])
    }

    await appendUntil(sleep(marginMs))
    slowestMs = 0
    let upgradeMs = 0
    async function upgradeNow(): Promise<void> {
      const start = performance.now()
      const { earlierVersion, version } = await upgradeSchema(addressOf(database))
      upgradeMs = performance.now() - start
      if (earlierVersion === version)
        throw new Error('The schema has not changed since that release')
      await sleep(marginMs)
    }
    await appendUntil(upgradeNow())
    mustEqual('Appended events', (await log.describe('live')).count, appended)
    await log.close()
    return { rate: upgradeMs, metrics: { [slowest]: slowestMs } }
  })
}

/** Builds the engine of the last release from the git history. The script finds its files by its own address, so it is not bundled. */
async function earlierRelease(): Promise<typeof Postgres> {
  const script = new URL('../../scripts/programs/released-engine.ts', import.meta.url).href
  const { buildReleasedEngine } = (await import(script)) as typeof ReleasedEngine
  return (await import(await buildReleasedEngine())) as typeof Postgres
}

/** Appends would take minutes. Each topic has ten events. For 20 events, there is a failed job and a scheduled event. */
async function fill(pool: Pool, events: number): Promise<void> {
  const jobs = events / 20
  await pool.query(`
    insert into goethe.stored_events (id, sequence, topic_bytes, topic, type, tags, payload)
      select (extract(epoch from now())::bigint - 3600) * 1000000000 + n, sequence, 100 * sequence, topic, 'Noted',
        array['order:' || n / 10], convert_to(repeat('x', 100), 'UTF8')
      from generate_series(0, ${events - 1}) n, lateral (select
        case when n < ${jobs} then 'jobs' else 'order-' || n / 10 end as topic,
        case when n < ${jobs} then n + 1 else n % 10 + 1 end as sequence) place;
    insert into goethe.tags select tags[1], id from goethe.stored_events;
    insert into goethe.topics (topic, first_id) select topic, id from goethe.stored_events where sequence = 1;
    insert into goethe.deliveries (cursor, id, topic, sequence, rank, attempts, due_at, error)
      select c.number, e.id, e.topic, e.sequence, e.id, 1, e.id + 86400000000000, 'The service is down'
      from goethe.cursors c join goethe.stored_events e on e.topic = c.topics;
    update goethe.cursors set read_id = (select max(id) from goethe.deliveries), read_sequence = ${jobs};
    insert into goethe.waiting (topic, key, at_ms, scheduled_ms, tags, payload)
      select 'reminders', 'user-' || n, ms + 86400000, ms, array['user:' || n], ''
      from generate_series(1, ${jobs}) n, cast(extract(epoch from now()) * 1000 as bigint) ms;
    select goethe.mark()`)
  await pool.query('vacuum analyze')
  await pool.query('checkpoint')
}
