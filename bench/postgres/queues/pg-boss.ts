import { peerModule } from '../../src/stores/peer-module'
import { type Job, type JobQueueKind, crash, prefetched, queueName } from './job-queue'

/** The parts of pg-boss that the benchmark uses. */
interface PgBoss {
  on(event: 'error', listener: (error: unknown) => void): void
  start(): Promise<unknown>
  createQueue(name: string): Promise<void>
  send(name: string, data: Job): Promise<unknown>
  insert(jobs: { name: string; data: Job }[]): Promise<unknown>
  work(
    name: string,
    options: object,
    handle: (jobs: { data: Job }[]) => Promise<void>,
  ): Promise<string>
  notifyWorker(id: string): void
  getQueueSize(name: string, options: { before: 'completed' }): Promise<number>
  stop(options: object): Promise<void>
}

/** Half a second is the shortest interval that pg-boss allows. Without priorities, it sorts less. */
const workOptions = { batchSize: prefetched, pollingIntervalSeconds: 0.5, priority: false }

/**
 * A worker of pg-boss pauses after each batch, even a full one. So this one is woken after each
 * batch, and after each job that the same object sends.
 */
export const pgBoss: JobQueueKind = {
  name: 'pg-boss',
  async open(pool) {
    const Boss = peerModule<new (options: object) => PgBoss>('pg-boss')
    const executeSql = (text: string, values?: unknown[]) => pool.query(text, values)
    const boss = new Boss({ db: { executeSql }, schedule: false })
    boss.on('error', crash)
    await boss.start()
    await boss.createQueue(queueName)
    let worker: string | undefined
    const wake = () => worker !== undefined && boss.notifyWorker(worker)
    return {
      send: (job) => boss.send(queueName, job).then(wake),
      sendAll: (jobs) => boss.insert(jobs.map((data) => ({ name: queueName, data }))).then(wake),
      async work(handle) {
        worker = await boss.work(queueName, workOptions, async (jobs) => {
          for (const { data } of jobs) handle(data)
          wake()
        })
      },
      countOpen: () => boss.getQueueSize(queueName, { before: 'completed' }),
      close: () => boss.stop({ graceful: false }),
    }
  },
}
