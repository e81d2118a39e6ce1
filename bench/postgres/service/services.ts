/** One process of an ordinary service with each library. All make their own pools, and none is tuned. */
import type { PostgresClient, PostgresPool } from '@goethe/projections'
import { advisedQueue } from '../../src/advised-queue'
import { type Packages, earlierPackages, ownPackages } from '../../src/earlier-version'
import { peerModule } from '../../src/stores/peer-module'
import { numbers } from '../laps'
import { loadGraphileWorker } from '../queues/graphile-worker'
import { crash } from '../queues/job-queue'
import { startPgBoss } from '../queues/pg-boss'

export interface ServiceKind {
  name: string
  /** Starts the workers, and resolves with the function that sends a job. */
  start(url: string, handle: Handle, earlier: string | undefined): Promise<Send>
}

type Handle = (data: unknown) => Promise<void>

type Send = (queue: string, data: object) => Promise<unknown>

export const queues: string[] = numbers(20).map((number) => `queue-${number}`)

const projections = 3

/** These are half a day away, so that none is due during a measurement. */
const dailyJobs = queues.slice(0, 5).map((queue, minute) => ({
  queue,
  cron: `${minute} ${(new Date().getUTCHours() + 12) % 24} * * *`,
}))

export const goethe: ServiceKind = {
  name: 'Goethe',
  start: (url, handle) => startGoethe(ownPackages, url, handle),
}

export const earlierGoethe: ServiceKind = {
  name: 'earlier version',
  start: (url, handle, earlier) => startGoethe(earlierPackages(earlier!), url, handle),
}

async function startGoethe(packages: Packages, url: string, handle: Handle): Promise<Send> {
  const { openPostgresLog } = await packages.postgres()
  const { Projection, postgresStore } = await packages.projections()
  const { workflows } = await packages.workflows()
  const pg = peerModule<{ Pool: new (options: object) => PostgresPool<PostgresClient> }>('pg')
  const log = await openPostgresLog(url)
  const pool = new pg.Pool({ connectionString: url })
  for (const queue of queues) {
    const newWorker = await advisedQueue(log, queue, 'worker')
    newWorker()
      .run(({ data }) => handle(data))
      .catch(crash)
  }
  for (const number of numbers(projections)) {
    const table = `model_${number}`
    const projection = new Projection(log, queues[number]!, {
      store: postgresStore(pool, table),
      create: (client) => client.query(`create table ${table} (count int)`),
      apply: (events, client) => client.query(`insert into ${table} values ($1)`, [events.length]),
    })
    projection.run().catch(crash)
  }
  await workflows(
    log,
    { job: (run, data: unknown) => run.step('work', () => handle(data)) },
    { onError: crash },
  ).work()
  for (const { queue, cron } of dailyJobs) {
    await log.schedule(queue, { type: 'Daily' }, { key: 'daily', cron })
  }
  return (queue, data) => log.append(queue, { type: 'Job', data })
}

export const pgBoss: ServiceKind = {
  name: 'pg-boss',
  async start(connectionString, handle) {
    const boss = await startPgBoss({ connectionString })
    for (const queue of queues) {
      await boss.createQueue(queue)
      await boss.work(queue, {}, ([job]) => handle(job!.data))
    }
    for (const { queue, cron } of dailyJobs) await boss.schedule(queue, cron)
    return (queue, data) => boss.send(queue, data, {})
  },
}

const graphileWorker: ServiceKind = {
  name: 'Graphile Worker',
  async start(connectionString, handle) {
    const { peer, logger } = loadGraphileWorker()
    const runner = await peer.run({
      connectionString,
      logger,
      // The other libraries run one job of each queue at a time.
      concurrency: queues.length,
      taskList: Object.fromEntries(queues.map((queue) => [queue, handle])),
      crontab: dailyJobs.map(({ queue, cron }) => `${cron} ${queue}`).join('\n'),
      noHandleSignals: true,
    })
    return (queue, data) => runner.addJob(queue, data)
  },
}

export const services: readonly ServiceKind[] = [goethe, earlierGoethe, pgBoss, graphileWorker]
