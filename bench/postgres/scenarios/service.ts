/** Counts what a service with little or no work costs its database. */
import { startPostgreSql } from '../../events/postgresql-server'
import { newerNode } from '../../src/newer-node'
import type { Run, Sample } from '../../src/scenario'
import { type Traffic, startCountingProxy } from '../counting-proxy'
import { newPool, serverVariable } from '../database'
import type { Workload } from '../scenario'
import { RunningService } from '../service/running-service'
import { type ServerUsage, serverUsage } from '../service/server-usage'
import type { Report } from '../service/service-process'
import { type ServiceKind, goethe, pgBoss, services } from '../service/services'

const flushes = 'flushes'
const serverCpu = 'server CPU ms'
const newConnections = 'new connections'
const openConnections = 'open connections'
const memory = 'their MiB'

/** By default, `pg` closes the spare connections of the start after 10 s, and an idle backend may report its flushes 10 s late. */
const full = { warmUpMs: 22_000, countedMs: 60_000 }
const quick = { warmUpMs: 2000, countedMs: 4000 }

/** These are the defaults of PostgreSQL, which the other scenarios replace. */
const settings = { shared_buffers: '128MB', random_page_cost: '4', jit: 'on' }

export const idleService: Workload = {
  name: 'idle-service',
  title: 'a minute of a service without jobs',
  ...withJobsPerSecond(0),
  goals: [
    { ours: goethe.name, metric: flushes, atMost: 90 },
    { ours: goethe.name, theirs: pgBoss.name, metric: serverCpu, atMost: 0.6 },
    { ours: goethe.name, theirs: pgBoss.name, metric: newConnections, atMost: 1 },
    { ours: goethe.name, theirs: pgBoss.name, metric: openConnections, atMost: 1 },
    { ours: goethe.name, theirs: pgBoss.name, metric: memory, atMost: 2 },
  ],
}

export const quietService: Workload = {
  name: 'quiet-service',
  title: 'a minute of a service with 5 jobs a second',
  ...withJobsPerSecond(5),
  goals: [{ ours: goethe.name, theirs: pgBoss.name, metric: newConnections, atMost: 1 }],
}

function withJobsPerSecond(rate: number): Omit<Workload, 'name' | 'title' | 'goals'> {
  return {
    unit: 'statements',
    stocks: [],
    node: newerNode,
    contestants: services.map((kind) => ({
      name: kind.name,
      run: (run) => measure(kind, rate, run),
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
  jobsPerSecond: number,
  { directory, scale, pause }: Run,
): Promise<Sample> {
  const { warmUpMs, countedMs } = scale.isQuick ? quick : full
  const server = await startPostgreSql(directory, {}, settings)
  process.env[serverVariable] = server.url
  const admin = newPool('postgres', 1)
  const proxy = await startCountingProxy(server.url)
  const service = new RunningService()
  async function totalsAfter(durationMs: number): Promise<Totals> {
    await service.runFor(durationMs, jobsPerSecond)
    return {
      service: await service.report(),
      server: await serverUsage(admin, server.pid),
      traffic: { ...proxy.traffic },
      atMs: performance.now(),
    }
  }
  const count = async () => perMinute(await totalsAfter(warmUpMs), await totalsAfter(countedMs))
  try {
    await service.start(kind, proxy.url)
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
  return {
    rate: growthOf(({ traffic }) => traffic.statements),
    metrics: {
      [flushes]: Math.round(growthOf(({ server }) => server.flushes)),
      [serverCpu]: growthOf(({ server }) => server.cpuMs),
      'Node.js CPU ms': growthOf(({ service }) => service.cpuMs),
      [newConnections]: growthOf(({ traffic }) => traffic.connections),
      [openConnections]: after.server.connections,
      [memory]: after.server.connectionsMiB,
    },
  }
}
