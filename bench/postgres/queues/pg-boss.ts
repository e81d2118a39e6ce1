import { peerModule } from '../../src/stores/peer-module'
import { countOf } from '../database'
import {
  type Job,
  type JobQueueKind,
  crash,
  prefetched,
  queueName,
  tenantConcurrency,
  tenantOf,
} from './job-queue'

/** The parts of pg-boss that the benchmark uses. */
interface PgBoss {
  on(event: 'error', listener: (error: unknown) => void): void
  start(): Promise<unknown>
  createQueue(name: string): Promise<void>
  send(name: string, data: object, options: object): Promise<unknown>
  schedule(name: string, cron: string): Promise<void>
  insert(name: string, jobs: { data: Job }[]): Promise<unknown>
  work(
    name: string,
    options: object,
    handle: (jobs: { data: Job }[]) => Promise<void>,
  ): Promise<string>
  notifyWorker(id: string): void
  stop(options: object): Promise<void>
}

/** Half a second is the shortest interval that pg-boss allows. */
const workOptions = { batchSize: prefetched, pollingIntervalSeconds: 0.5 }

/**
 * A worker of pg-boss pauses after each batch, even a full one. So this one is woken after each
 * batch, and after each job that the same object sends.
 */
export const pgBoss: JobQueueKind = {
  name: 'pg-boss',
  async open(pool, tenants) {
    const groupOf = (job: Job) => (tenants ? { group: { id: tenantOf(job, tenants) } } : {})
    const options = tenants ? { groupConcurrency: tenantConcurrency, ...workOptions } : workOptions
    const executeSql = (text: string, values?: unknown[]) => pool.query(text, values)
    const boss = await startPgBoss({ db: { executeSql }, schedule: false })
    await boss.createQueue(queueName)
    let worker: string | undefined
    const wake = () => worker !== undefined && boss.notifyWorker(worker)
    return {
      send: (job) => boss.send(queueName, job, groupOf(job)).then(wake),
      sendAll: (jobs) =>
        boss
          .insert(
            queueName,
            jobs.map((data) => ({ data, ...groupOf(data) })),
          )
          .then(wake),
      async work(handle) {
        worker = await boss.work(queueName, options, async (jobs) => {
          for (const { data } of jobs) handle(data)
          wake()
        })
      },
      countOpen: () =>
        countOf(pool, `pgboss.job where name = '${queueName}' and state < 'completed'`),
      close: () => boss.stop({ graceful: false }),
    }
  },
}

export async function startPgBoss(options: object): Promise<PgBoss> {
  const { PgBoss: Boss } = peerModule<{ PgBoss: new (options: object) => PgBoss }>('pg-boss')
  const boss = new Boss(options)
  boss.on('error', crash)
  await boss.start()
  return boss
}
