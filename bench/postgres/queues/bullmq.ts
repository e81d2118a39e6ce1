import { peerModule } from '../../src/stores/peer-module'
import { countOf } from '../database'
import { type Job, type JobQueueKind, bullMqConcurrency, crash, queueName } from './job-queue'

/** The parts of BullMQ that the benchmark uses. */
interface BullMq {
  createPostgresBackend: unknown
  setDefaultBackendFactory(factory: unknown): void
  Queue: new (name: string, options: object) => Queue
  Worker: new (
    name: string,
    handle: (job: { data: Job }) => Promise<void>,
    options: object,
  ) => Connected
}

interface Connected {
  on(event: 'error', listener: (error: unknown) => void): void
  waitUntilReady(): Promise<unknown>
  close(): Promise<void>
}

interface Queue extends Connected {
  add(name: string, data: Job): Promise<unknown>
  addBulk(jobs: { name: string; data: Job }[]): Promise<unknown>
}

/** More connections are not always faster on a few cores, so BullMQ runs both ways. */
export const bullMqs: readonly JobQueueKind[] = [
  bullMq('BullMQ, defaults', {}, {}),
  // The guide to its PostgreSQL backend recommends these two settings.
  bullMq('BullMQ, tuned', { max: bullMqConcurrency }, { removeOnComplete: true }),
]

/** The queue and the worker each make their own pool, because BullMQ sets the search path. */
function bullMq(name: string, poolOptions: object, defaultJobOptions: object): JobQueueKind {
  return {
    name,
    async open(pool) {
      const peer = peerModule<BullMq>('bullmq')
      peer.setDefaultBackendFactory(peer.createPostgresBackend)
      const { connectionString } = pool.options
      const connection = { connectionString, migrate: true, idleTimeoutMillis: 0, ...poolOptions }
      const queue = await ready(new peer.Queue(queueName, { connection, defaultJobOptions }))
      let worker: Connected | undefined
      return {
        send: (job) => queue.add('Mail', job),
        sendAll: (jobs) => queue.addBulk(jobs.map((data) => ({ name: 'Mail', data }))),
        async work(handle) {
          const options = { connection, concurrency: bullMqConcurrency }
          worker = await ready(
            new peer.Worker(queueName, async ({ data }) => handle(data), options),
          )
        },
        countOpen: () => countOf(pool, "bullmq.job where state <> 'completed'"),
        async close() {
          await worker?.close()
          await queue.close()
        },
      }
    },
  }
}

async function ready<Part extends Connected>(part: Part): Promise<Part> {
  part.on('error', crash)
  await part.waitUntilReady()
  return part
}
