/** The contestants. Each has a server in its own process, which syncs every write before it answers. */
import { goethe } from '../server/contestants/goethe'
import { startRedisServer } from '../server/contestants/redis-server'
import { freePort } from '../server/server-process'
import { peerModule } from '../src/stores/peer-module'

export interface Reminder {
  number: number
  /** UNIX milliseconds. */
  notBeforeMs: number
  text: string
}

export interface Scheduler {
  schedule(reminder: Reminder, delayMs: number): Promise<unknown>
  /** Handles due reminders until the scheduler is closed, and acknowledges each. */
  work(handle: (reminder: Reminder) => void): void
  countWaiting(): Promise<number>
  close(): Promise<void>
}

export interface SchedulerKind {
  name: string
  start(directory: string): Promise<Scheduler>
}

/** Calls in flight, and reminders that a worker handles at a time. */
export const inFlight = 1000

const topic = 'reminders'
const keyOf = ({ number }: Reminder): string => `remind-${number}`

export const goetheServer: SchedulerKind = {
  name: 'Goethe',
  async start(directory) {
    const { connect } = await import('@goethe/client')
    const server = await goethe.start(directory, 'fsync')
    const log = connect(`goethe://127.0.0.1:${server.port}`)
    const consumer = log.consumer(topic, 'worker', { maxInFlight: inFlight })
    let working: Promise<void> | undefined
    return {
      schedule: (data, delayMs) =>
        log.schedule(topic, { type: 'Remind', data }, { key: keyOf(data), delayMs }),
      work(handle) {
        working = consumer.run((event) => handle(event.data as Reminder), { concurrency: inFlight })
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
    let worker: InstanceType<BullMq['Worker']> | undefined
    return {
      schedule: (data, delay) =>
        queue.add('Remind', data, { jobId: keyOf(data), delay, removeOnComplete: true }),
      work(handle) {
        worker = new Worker(topic, async ({ data }) => handle(data), {
          connection,
          concurrency: inFlight,
        })
      },
      countWaiting: () => queue.getDelayedCount(),
      async close() {
        await worker?.close()
        await queue.close()
        await server.stop()
      },
    }
  },
}))
