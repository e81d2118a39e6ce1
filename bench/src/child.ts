/** The process for one round. It receives a job, sends back the result, and ends. */
import type { Job, JobResult } from './job'
import { type Sample, scaleOf } from './scenario'
import { suites } from './suites'

process.once('message', (job: Job) => {
  void perform(job).then(
    (samples) => answer({ samples }),
    (error: unknown) => answer({ error: error instanceof Error ? describe(error) : String(error) }),
  )
})

async function perform(job: Job): Promise<Sample[]> {
  const { scenarios } = suites.find(({ name }) => name === job.suite)!
  const scenario = scenarios.find(({ name }) => name === job.scenario)!
  const scale = scaleOf(job.scale)
  if (job.contestant === undefined) {
    await scenario.data!.build(job.data, scale)
    return []
  }
  const contestant = scenario.contestants.find(({ name }) => name === job.contestant)!
  const { directory, data, verify, earlier } = job
  return [await contestant.run({ directory, data, scale, verify, earlier, pause })].flat()
}

function pause(): Promise<void> {
  return new Promise((resolve) => {
    process.once('message', () => resolve())
    process.send!('paused')
  })
}

function answer(result: JobResult) {
  // Exits explicitly, because some peers leave threads running.
  process.send!(result, () => process.exit())
}

/**
 * For a missing module, returns only the first line. The rest lists where Node.js searched for it.
 */
function describe(error: Error): string {
  if ('code' in error && String(error.code).includes('MODULE_NOT_FOUND')) {
    return error.message.split('\n')[0]!
  }
  return error.stack ?? error.message
}
