import type { Run, Worker } from '@goethe/workflows'
import { countOf } from '../database'
import { eventsView, openLog } from '../stores/goethe'
import { type Job, type JobQueueKind, bullMqConcurrency, crash } from './job-queue'

/** Each job is a run of one step. Like a job of BullMQ, it has an id, a state and a result. */
export const oneStepWorkflows: JobQueueKind = {
  name: 'Goethe, workflows',
  async open(pool) {
    const { workflows } = await import('@goethe/workflows')
    const log = await openLog(pool)
    let handleJob: (job: Job) => void
    let worker: Worker | undefined
    let sent = 0
    const mail = (run: Run, job: Job) => run.step('send', () => handleJob(job))
    const flows = workflows(log, { mail }, { onError: crash })
    const send = (job: Job) => flows.start('mail', `mail-${sent++}`, job)
    return {
      send,
      sendAll: (jobs) => Promise.all(jobs.map(send)),
      async work(handle) {
        handleJob = handle
        worker = await flows.work({ concurrency: bullMqConcurrency })
      },
      countOpen: async () => sent - (await countOf(pool, `${eventsView} where type = 'Completed'`)),
      async close() {
        await worker?.close()
        await log.close()
      },
    }
  },
}
