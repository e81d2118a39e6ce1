import { peerModule } from '../../src/stores/peer-module'
import { countOf } from '../database'
import { type Job, type JobQueueKind, concurrency, crash, prefetched, queueName } from './job-queue'

/** The parts of Graphile Worker that the benchmark uses. */
interface GraphileWorker {
  Logger: new (factory: () => (level: string, message: string) => void) => object
  makeWorkerUtils(options: object): Promise<{
    migrate(): Promise<void>
    addJob(identifier: string, payload: Job): Promise<unknown>
    addJobs(jobs: { identifier: string; payload: Job }[]): Promise<unknown>
    release(): Promise<void>
  }>
  run(options: object): Promise<{
    addJob(identifier: string, payload: object): Promise<unknown>
    stop(): Promise<void>
  }>
}

/** The batching that its documentation recommends for throughput. */
const worker = {
  concurrentJobs: concurrency,
  localQueue: { size: prefetched },
  completeJobBatchDelay: 0,
  failJobBatchDelay: 0,
}

export const graphileWorker: JobQueueKind = {
  name: 'Graphile Worker',
  async open(pgPool) {
    const { peer, logger } = loadGraphileWorker()
    const utils = await peer.makeWorkerUtils({ pgPool, logger })
    await utils.migrate()
    let runner: { stop(): Promise<void> } | undefined
    return {
      send: (job) => utils.addJob(queueName, job),
      sendAll: (jobs) => utils.addJobs(jobs.map((payload) => ({ identifier: queueName, payload }))),
      async work(handle) {
        const taskList = { [queueName]: (job: Job) => handle(job) }
        runner = await peer.run({
          pgPool,
          logger,
          taskList,
          noHandleSignals: true,
          preset: { worker },
        })
      },
      countOpen: () => countOf(pgPool, 'graphile_worker.jobs'),
      async close() {
        await runner?.stop()
        await utils.release()
      },
    }
  },
}

/** The logger replaces the default one, which prints a line for each job. */
export function loadGraphileWorker(): { peer: GraphileWorker; logger: object } {
  const peer = peerModule<GraphileWorker>('graphile-worker')
  const logger = new peer.Logger(() => (level, message) => {
    if (level === 'error') crash(new Error(message))
  })
  return { peer, logger }
}
