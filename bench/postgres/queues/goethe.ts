import { advisedQueue } from '../../src/advised-queue'
import { openLog } from '../stores/goethe'
import {
  type Job,
  type JobQueueKind,
  bullMqConcurrency,
  concurrency,
  crash,
  prefetched,
  queueName,
  tenantConcurrency,
  tenantOf,
} from './job-queue'

export const polling = onLog('Goethe', false)
export const listening = onLog('Goethe, with listen', true)
export const besideBullMq = onLog('Goethe, a consumer', false, bullMqConcurrency)

/** A worker with a limit prefetches nothing. So it gets as many handlers as a batch of pg-boss has jobs. */
const limited = {
  options: { limitEach: { by: 'tenant', concurrency: tenantConcurrency } },
  concurrency: prefetched,
}

function onLog(name: string, listens: boolean, handlers = concurrency): JobQueueKind {
  return {
    name,
    async open(pool, tenants) {
      const worker = tenants ? limited : { options: {}, concurrency: handlers }
      const eventOf = (data: Job) =>
        tenants
          ? { type: 'Mail', data, tags: [`tenant:${tenantOf(data, tenants)}`] }
          : { type: 'Mail', data }
      const log = await openLog(pool, listens ? { listen: pool.options.connectionString } : {})
      let stopWork: (() => Promise<void>) | undefined
      return {
        send: (job) => log.append(queueName, eventOf(job)),
        sendAll: (jobs) => log.append(queueName, jobs.map(eventOf)),
        async work(handle) {
          const newWorker = await advisedQueue(log, queueName, 'worker')
          const consumer = newWorker({ maxInFlight: prefetched, ...worker.options })
          const running = consumer
            .run(({ data }) => handle(data as Job), { concurrency: worker.concurrency })
            .catch(crash)
          stopWork = () => consumer.close().then(() => running)
        },
        countOpen: async () => (await log.cursors({ topic: queueName }))[0]!.lag,
        async close() {
          await stopWork?.()
          await log.close()
        },
      }
    },
  }
}
