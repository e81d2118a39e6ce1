/** The cost of copying jobs into a table. It counts the CPU time of the worker, its server and the database. Needs Linux. */
import { readFileSync } from 'node:fs'
import { orderEvent } from '../../everyday/order-events'
import { cpuOfProcess } from '../../src/cpu-time'
import { cpuMsSince, mustEqual, rateOf } from '../../src/measure'
import { cpuEach } from '../../src/meter'
import type { Run, Sample } from '../../src/scenario'
import { type Pool, countOf, createDatabase, newPool } from '../database'
import { numbers } from '../laps'
import { type InsertingKind, createTable, onLog, pgBossBatches } from '../queues/inserting-workers'
import { connections } from '../queues/job-queue'
import type { Workload } from '../scenario'
import { serverUsage } from '../service/server-usage'
import { sizesOf } from '../sizes'

const pairs = (
  [
    ['directory', 0.2],
    ['server', 0.2],
    ['PostgreSQL', 0.4],
  ] as const
).map(([source, atMost]) => ({
  single: onLog(source, 'run'),
  batched: onLog(source, 'runBatches'),
  atMost,
}))

export const inserts: Workload = {
  name: 'inserts',
  title: 'jobs that a worker inserts into a table, one by one and in batches of 100',
  unit: 'rows/s',
  stocks: [],
  contestants: [...pairs.flatMap(({ single, batched }) => [batched, single]), pgBossBatches].map(
    (kind) => ({ name: kind.name, run: (run) => measure(kind, run) }),
  ),
  goals: [
    ...pairs.map(({ single, batched, atMost }) => ({
      ours: batched.name,
      theirs: single.name,
      metric: cpuEach,
      atMost,
    })),
    { ours: pairs.at(-1)!.batched.name, theirs: pgBossBatches.name, atLeast: 2 },
  ],
}

/** A lap works off a backlog. No worker runs between its laps, so the shared database serves only one contestant at a time. */
async function measure(kind: InsertingKind, { directory, scale, pause }: Run): Promise<Sample[]> {
  const pool = newPool(await createDatabase(), connections)
  const admin = newPool('postgres', 1)
  await pool.query(createTable)
  const worker = await kind.open(pool, directory)
  const databasePid = await postmasterOf(admin)
  const othersCpuMs = async (): Promise<number> =>
    (await serverUsage(admin, databasePid)).cpuMs +
    (worker.serverPid === undefined ? 0 : cpuOfProcess(worker.serverPid).ms)
  const count = scale.events(4000)
  const samples: Sample[] = []
  try {
    for (let lap = 0; lap <= sizesOf(scale).laps; lap++) {
      await pause()
      for (let sent = 0; sent < count; sent += 1000) {
        const orders = numbers(1000, lap * count + sent)
        await worker.send(orders.map((order) => orderEvent(order, 0).data))
      }
      const othersBefore = await othersCpuMs()
      const ownBefore = process.cpuUsage()
      const rate = await rateOf(count, () => worker.drain(count))
      const cpuMs = cpuMsSince(ownBefore) + (await othersCpuMs()) - othersBefore
      mustEqual('rows', await countOf(pool, 'copies'), (lap + 1) * count)
      // The first lap warms up.
      if (lap > 0) samples.push({ rate, metrics: { [cpuEach]: (cpuMs * 1000) / count } })
    }
    await pause()
  } finally {
    await worker.close()
  }
  return samples
}

async function postmasterOf(admin: Pool): Promise<number> {
  const { rows } = await admin.query<{ pid: number }>('select pg_backend_pid() as pid')
  return Number(/^PPid:\s+(\d+)/m.exec(readFileSync(`/proc/${rows[0]!.pid}/status`, 'utf8'))![1])
}
