/** Counts what a service with little or no work costs its database. */
import { startPostgreSql } from '../../events/postgresql-server'
import type { Run, Sample } from '../../src/scenario'
import { median } from '../../src/statistics'
import { type Traffic, startCountingProxy } from '../counting-proxy'
import { newPool, serverVariable } from '../database'
import type { Workload } from '../scenario'
import { type Load, RunningService } from '../service/running-service'
import { type ServerUsage, serverUsage } from '../service/server-usage'
import type { Report } from '../service/service-process'
import { type ServiceKind, earlierGoethe, goethe, pgBoss, services } from '../service/services'

const flushes = 'flushes'
const serverCpu = 'server CPU ms'
const newConnections = 'new connections'
const openConnections = 'open connections'
const memory = 'their MiB'
const waitTime = 'ms until a job starts'

/** By default, `pg` closes the spare connections of the start after 10 s, and an idle backend may report its flushes 10 s late. */
const full = { warmUpMs: 22_000, countedMs: 60_000 }
const quick = { warmUpMs: 2000, countedMs: 4000 }

/** These are the defaults of PostgreSQL, which the other scenarios replace. */
const settings = { shared_buffers: '128MB', random_page_cost: '4', jit: 'on' }

export const idleService: Workload = {
  name: 'idle-service',
  title: 'a minute of a service without jobs',
  ...withLoad(undefined),
  goals: [
    { ours: goethe.name, metric: flushes, atMost: 90 },
    { ours: goethe.name, theirs: pgBoss.name, metric: serverCpu, atMost: 0.6 },
    { ours: goethe.name, theirs: pgBoss.name, metric: newConnections, atMost: 1 },
    { ours: goethe.name, theirs: pgBoss.name, metric: openConnections, atMost: 1 },
    { ours: goethe.name, theirs: pgBoss.name, metric: memory, atMost: 2 },
  ],
}

/** The pauses are longer than a pool keeps its spare connections. */
export const sparseService: Workload = {
  name: 'sparse-service',
  title: 'a minute of a service with 6 jobs at once every 12 s',
  ...withLoad({ jobs: 6, everyMs: 12_000 }),
  goals: [
    { ours: goethe.name, theirs: pgBoss.name, metric: newConnections, atMost: 1 },
    { ours: goethe.name, theirs: pgBoss.name, metric: waitTime, atMost: 1 },
  ],
}

export const quietService: Workload = {
  name: 'quiet-service',
  title: 'a minute of a service with 5 jobs a second',
  ...withLoad({ jobs: 1, everyMs: 200 }),
  goals: [{ ours: goethe.name, theirs: pgBoss.name, metric: newConnections, atMost: 1 }],
}

function withLoad(load: Load | undefined): Omit<Workload, 'name' | 'title' | 'goals'> {
  return {
    unit: 'statements',
    stocks: [],
    contestants: services.map((kind) => ({
      name: kind.name,
      isEarlier: kind === earlierGoethe,
      run: (run) => measure(kind, load, run),
    })),
    charted: [serverCpu],
  }
}

interface Totals {
  atMs: number
  server: ServerUsage
  service: Report
  traffic: Traffic
}

/** Each contestant has its own server, because flushes and CPU time belong to no single database. */
async function measure(
  kind: ServiceKind,
  load: Load | undefined,
  { directory, scale, pause, earlier }: Run,
): Promise<Sample> {
  const { warmUpMs, countedMs } = scale.isQuick ? quick : full
  const server = await startPostgreSql(directory, {}, settings)
  process.env[serverVariable] = server.url
  const admin = newPool('postgres', 1)
  const proxy = await startCountingProxy(server.url)
  const service = new RunningService()
  async function totalsAfter(durationMs: number): Promise<Totals> {
    await service.runFor(durationMs, load)
    return {
      service: await service.report(),
      server: await serverUsage(admin, server.pid),
      traffic: { ...proxy.traffic },
      atMs: performance.now(),
    }
  }
  const count = async () => perMinute(await totalsAfter(warmUpMs), await totalsAfter(countedMs))
  try {
    await service.start(kind, proxy.url, earlier)
    // Otherwise autovacuum would work on the new catalog during the measurement.
    await admin.query('vacuum analyze')
    await pause()
    // The services mostly wait, so all contestants count during the same minute.
    const counted = count()
    await Promise.allSettled([counted, pause()])
    await service.mustHandleAllJobs()
    return await counted
  } finally {
    service.kill()
    await admin.end()
    await server.stop()
  }
}

function perMinute(before: Totals, after: Totals): Sample {
  const growthOf = (valueOf: (totals: Totals) => number): number =>
    ((valueOf(after) - valueOf(before)) * 60_000) / (after.atMs - before.atMs)
  const { waitsMs } = after.service
  return {
    rate: growthOf(({ traffic }) => traffic.statements),
    metrics: {
      [flushes]: Math.round(growthOf(({ server }) => server.flushes)),
      [serverCpu]: growthOf(({ server }) => server.cpuMs),
      'Node.js CPU ms': growthOf(({ service }) => service.cpuMs),
      [newConnections]: growthOf(({ traffic }) => traffic.connections),
      [openConnections]: after.server.connections,
      [memory]: after.server.connectionsMiB,
      ...(waitsMs.length > 0 && {
        [waitTime]: median(waitsMs),
        'ms at most': Math.max(...waitsMs),
      }),
    },
  }
}
