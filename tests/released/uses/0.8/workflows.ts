import type { EventLogApi } from '@goethe/core'
import { type CheckedRun, type RetryOptions, type Run, type RunWait, workflowRuns, workflows } from '@goethe/workflows'

async function ship(run: Run): Promise<void> {
  if (!run.isReplaying) console.log('Shipping')
  await run.step('pack', () => 'parcel')
}

export async function release(log: EventLogApi): Promise<void> {
  const flows = workflows(log, { ship }, { strict: true })
  for await (const run of flows.check()) {
    const { id, workflow, stop, doubt, added }: CheckedRun = run
    console.log(id, workflow, stop?.trim(), doubt?.trim(), added.join())
  }
  const worker = await flows.work({ hold: true })
  await worker.close()
}

export function force(log: EventLogApi, id: string): Promise<boolean> {
  const options: RetryOptions = { force: true }
  return workflowRuns(log).retry(id, options)
}

export function startOf({ after = '0', skip = 0 }: RunWait): [string, number] {
  return [after, skip]
}
