/** The contestants. Each has a server in its own process, which syncs every write before it answers. */
import { goethe } from '../server/contestants/goethe'
import { startRedisServer } from '../server/contestants/redis-server'
import { freePort } from '../server/server-process'
import { advisedQueue } from '../src/advised-queue'
import { peerModule } from '../src/stores/peer-module'

export interface Reminder {
  number: number
  /** UNIX milliseconds. */
  notBeforeMs: number
  text: string
}

export type Limit = { concurrency: number } | { count: number; perMs: number }

export interface Scheduler {
  schedule(reminder: Reminder, delayMs: number): Promise<unknown>
  /** Handles due reminders until the scheduler is closed, and acknowledges each. */
  work(handle: (reminder: Reminder) => void): void
  /** Starts a worker with a connection of its own. All such workers share the limit. */
  addLimitedWorker(limit: Limit, handle: (reminder: Reminder) => Promise<void>): Promise<void>
  countWaiting(): Promise<number>
  close(): Promise<void>
}

export interface SchedulerKind {
  name: string
  start(directory: string): Promise<Scheduler>
}

/** Calls in flight, and reminders that a worker handles at a time. */
export const inFlight = 1000

/** The jobs that each worker with a limit could run at once. */
const limitedConcurrency = 16

const topic = 'reminders'
const keyOf = ({ number }: Reminder): string => `remind-${number}`

export const goetheServer: SchedulerKind = {
  name: 'Goethe',
  async start(directory) {
    const { connect } = await import('@goethe/client')
    const server = await goethe.start(directory, 'fsync')
    const log = connect(`goethe://127.0.0.1:${server.port}`)
    const newWorker = await advisedQueue(log, topic, 'worker')
    const consumer = newWorker({ maxInFlight: inFlight })
    let working: Promise<void> | undefined
    const stops: (() => Promise<void>)[] = []
    return {
      schedule: (data, delayMs) =>
        log.schedule(topic, { type: 'Remind', data }, { key: keyOf(data), delayMs }),
      work(handle) {
        working = consumer.run((event) => handle(event.data as Reminder), {
          concurrency: inFlight,
        })
      },
      async addLimitedWorker(limit, handle) {
        const own = connect(`goethe://127.0.0.1:${server.port}`)
        const newOwnWorker = await advisedQueue(own, topic, 'worker')
        const worker = newOwnWorker({ limit: { name: topic, ...limit } })
        const running = worker.run((event) => handle(event.data as Reminder), {
          concurrency: limitedConcurrency,
        })
        stops.push(async () => {
          await Promise.all([worker.close(), running])
          await own.close()
        })
      },
      async countWaiting() {
        let count = 0
        for (let after: string | undefined; ;) {
          const page = await log.scheduled('*', { after, limit: 10_000 })
          if (page.length === 0) return count
          count += page.length
          after = page.at(-1)!.position
        }
      },
      async close() {
        for (const stop of stops) await stop()
        await consumer.close()
        await working
        await log.close()
        await server.close()
      },
    }
  },
}

/** The parts of BullMQ that the benchmark uses. */
interface BullMq {
  Queue: new (
    name: string,
    options: object,
  ) => {
    add(name: string, data: Reminder, options: object): Promise<unknown>
    setGlobalConcurrency(concurrency: number): Promise<unknown>
    getDelayedCount(): Promise<number>
    close(): Promise<void>
  }
  Worker: new (
    name: string,
    handle: (job: { data: Reminder }) => Promise<void>,
    options: object,
  ) => { close(): Promise<void> }
}

/** With `enableAutoPipelining`, ioredis combines the commands of one turn of the event loop. */
export const bullMqKinds: SchedulerKind[] = [false, true].map((enableAutoPipelining) => ({
  name: enableAutoPipelining ? 'BullMQ, pipelined' : 'BullMQ',
  async start(directory) {
    const { Queue, Worker } = peerModule<BullMq>('bullmq')
    const port = await freePort()
    const server = await startRedisServer(directory, port, 'fsync')
    const connection = { host: '127.0.0.1', port, enableAutoPipelining }
    const queue = new Queue(topic, { connection })
    const workers: InstanceType<BullMq['Worker']>[] = []
    return {
      schedule: (data, delay) =>
        queue.add('Remind', data, { jobId: keyOf(data), delay, removeOnComplete: true }),
      work(handle) {
        const options = { connection, concurrency: inFlight }
        workers.push(new Worker(topic, async ({ data }) => handle(data), options))
      },
      async addLimitedWorker(limit, handle) {
        if ('concurrency' in limit) await queue.setGlobalConcurrency(limit.concurrency)
        const limiter = 'count' in limit ? { max: limit.count, duration: limit.perMs } : undefined
        const options = { connection, limiter, concurrency: limitedConcurrency }
        workers.push(new Worker(topic, ({ data }) => handle(data), options))
      },
      countWaiting: () => queue.getDelayedCount(),
      async close() {
        for (const worker of workers) await worker.close()
        await queue.close()
        await server.stop()
      },
    }
  },
}))
