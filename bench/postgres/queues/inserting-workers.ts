/** Workers that insert their jobs into a table of PostgreSQL, one by one or in batches. */
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import type { EventLogApi, LogEvent } from '@goethe/core'
import { goetheCommand } from '../../server/contestants/goethe'
import { freePort, startNode } from '../../server/server-process'
import { advisedQueue } from '../../src/advised-queue'
import { type Pool, countOf } from '../database'
import { openLog } from '../stores/goethe'
import { type Job, queueName } from './job-queue'
import { startPgBoss } from './pg-boss'

/** Both batch handlers get the default of `runBatches`. */
const batchSize = 100
const concurrency = 10

export interface InsertingWorker {
  /** The server between the worker and its jobs, if that is not PostgreSQL. */
  serverPid?: number | undefined
  send(jobs: Job[]): Promise<unknown>
  /** Starts a worker, and stops it once the completions of these jobs are stored. */
  drain(count: number): Promise<void>
  close(): Promise<void>
}

export interface InsertingKind {
  name: string
  open(pool: Pool, directory: string): Promise<InsertingWorker>
}

export const createTable = 'create table copies (number integer primary key, data jsonb not null)'

function insertOne(pool: Pool, job: Job): Promise<unknown> {
  const text = 'insert into copies values ($1, $2) on conflict do nothing'
  return pool.query({ name: 'one', text }, [job.order, JSON.stringify(job)])
}

function insertAll(pool: Pool, jobs: Job[]): Promise<unknown> {
  const text =
    'insert into copies select * from unnest($1::integer[], $2::jsonb[]) on conflict do nothing'
  const columns = [jobs.map(({ order }) => order), jobs.map((job) => JSON.stringify(job))]
  return pool.query({ name: 'all', text }, columns)
}

export type SourceName = 'directory' | 'server' | 'PostgreSQL'

interface Source {
  log: EventLogApi
  server?: { id: number; stop(): Promise<void> }
}

const sources: Record<SourceName, (pool: Pool, directory: string) => Promise<Source>> = {
  async directory(_, directory) {
    const store = await import('@goethe/store')
    return { log: await store.openLog(join(directory, 'log')) }
  },
  async server(_, directory) {
    const { connect } = await import('@goethe/client')
    const [port, httpPort] = [await freePort(), await freePort()]
    const ports = ['--grpc-port', String(port), '--http-port', String(httpPort)]
    const args = ['serve', '--data', join(directory, 'log'), ...ports]
    const server = await startNode(goetheCommand, args, port)
    return { log: connect(`goethe://127.0.0.1:${port}`), server }
  },
  PostgreSQL: async (pool) => ({ log: await openLog(pool) }),
}

export function onLog(source: SourceName, method: 'run' | 'runBatches'): InsertingKind {
  const jobOf = ({ data }: LogEvent): Job => data as Job
  return {
    name: `${method}, ${source}`,
    async open(pool, directory) {
      const { runBatches } = await import('@goethe/core')
      const { log, server } = await sources[source](pool, directory)
      const newWorker = await advisedQueue(log, queueName, 'copier')
      return {
        serverPid: server?.id,
        send: (jobs) =>
          log.append(
            queueName,
            jobs.map((data) => ({ type: 'Mail', data })),
          ),
        async drain() {
          const worker = newWorker()
          const running =
            method === 'run'
              ? worker.run((event) => insertOne(pool, jobOf(event)), { concurrency })
              : runBatches(worker, (events) => insertAll(pool, events.map(jobOf)), {
                  size: batchSize,
                })
          await Promise.race([worker.idle(), running])
          await worker.close()
          await running
        },
        async close() {
          await log.close()
          await server?.stop()
        },
      }
    },
  }
}

/** A worker of pg-boss pauses after each batch, even a full one. So this one is woken after each batch. */
export const pgBossBatches: InsertingKind = {
  name: 'pg-boss, batchSize',
  async open(pool) {
    const executeSql = (text: string, values?: unknown[]) => pool.query(text, values)
    const started = await startPgBoss({ db: { executeSql }, schedule: false })
    const boss = started as typeof started & { offWork(name: string): Promise<void> }
    await boss.createQueue(queueName)
    const open = `pgboss.job where name = '${queueName}' and state < 'completed'`
    return {
      send: (jobs) =>
        boss.insert(
          queueName,
          jobs.map((data) => ({ data })),
        ),
      async drain(count) {
        let left = count
        let onLast!: () => void
        const handled = new Promise<void>((resolve) => (onLast = resolve))
        const options = { batchSize, pollingIntervalSeconds: 0.5 }
        const worker: string = await boss.work(queueName, options, async (jobs) => {
          await insertAll(
            pool,
            jobs.map(({ data }) => data),
          )
          left -= jobs.length
          if (left <= 0) onLast()
          else boss.notifyWorker(worker)
        })
        await handled
        while ((await countOf(pool, open)) > 0) await delay(1)
        // The last poll ends outside the lap.
        void boss.offWork(queueName)
      },
      close: () => boss.stop({ graceful: false }),
    }
  },
}
