import { openLog } from '../stores/goethe'
import { type Job, type JobQueueKind, concurrency, crash, prefetched, queueName } from './job-queue'

export const polling = onLog('Goethe', false)
export const listening = onLog('Goethe, with listen', true)

const eventOf = (data: Job) => ({ type: 'Mail', data })

function onLog(name: string, listens: boolean): JobQueueKind {
  return {
    name,
    async open(pool) {
      const log = await openLog(pool, listens ? { listen: pool.options.connectionString } : {})
      let stopWork: (() => Promise<void>) | undefined
      return {
        send: (job) => log.append(queueName, eventOf(job)),
        sendAll: (jobs) => log.append(queueName, jobs.map(eventOf)),
        async work(handle) {
          const consumer = log.consumer(queueName, 'worker', { maxInFlight: prefetched })
          const running = consumer
            .run(({ data }) => handle(data as Job), { concurrency })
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
