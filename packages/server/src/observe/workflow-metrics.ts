/**
 * Metrics of workflow runs that have failed, or that are *suspended*, which means that no worker can continue them. No
 * cursor counts them, so the server reads them from their journals.
 */
import type { BasicLogApi, CursorDescription } from '@goethe/core'
import { Gauge, type Registry } from 'prom-client'

export interface JournalFailures {
  readonly topic: string
  readonly count: number
  /** The runs that are stopped, and have undos left. */
  readonly owing: number
  /** The runs that the code of the workers does not fit. */
  readonly held: number
  readonly lastAt: Date | undefined
}

/** Each journal costs a scrape up to a few hundred reads. */
const journalsMax = 100

/** Finds the journals by the cursor 'keeper', with which workflow workers protect each journal against trims. */
export async function failuresOfJournals(
  log: BasicLogApi,
  cursors: readonly CursorDescription[],
): Promise<JournalFailures[]> {
  const journals = cursors.filter(({ consumer, hold }) => consumer === 'keeper' && hold)
  if (journals.length === 0) return []
  const { workflowRuns } = await import('@goethe/workflows')
  const failures: JournalFailures[] = []
  for (const { topic } of journals.slice(0, journalsMax)) {
    try {
      const runs = workflowRuns(log, { topic })
      const { failed } = await runs.counts({ state: 'failed' })
      const newest = failed === 0 ? undefined : await runs.list({ state: 'failed', limit: 1 })
      const { failed: owing } = await runs.counts({ owing: true })
      const { running: held } = await runs.counts({ held: true })
      failures.push({ topic, count: failed, owing, held, lastAt: newest?.runs[0]?.endedAt })
    } catch {
      // Anybody may give a cursor that name. A topic that is no journal must not hide the other metrics.
    }
  }
  return failures
}

/** `labelOf` returns '' for the journals that the caller may not list, which then share one series. */
export function addWorkflowMetrics(
  registry: Registry,
  journals: readonly JournalFailures[],
  labelOf: (topic: string) => string,
): void {
  const gauge = (name: string, help: string): Gauge =>
    new Gauge({ name, help, labelNames: ['journal'], registers: [registry] })
  const failed = gauge(
    'goethe_workflow_failed_runs',
    'Runs of a journal that have failed or were stopped, and were not retried; at most 1,000.',
  )
  const last = gauge(
    'goethe_workflow_last_failure_seconds',
    'When the newest of the failed runs ended, in UNIX seconds; 0 if there is none.',
  )
  const owing = gauge(
    'goethe_workflow_owing_runs',
    'Runs of a journal that are stopped and still owe an undo; at most 1,000.',
  )
  const held = gauge(
    'goethe_workflow_held_runs',
    'Runs of a journal that are suspended, because the code of the workers does not fit them or a retention blocks them; at most 1,000.',
  )
  const secondsOf = ({ lastAt }: JournalFailures): number => (lastAt?.getTime() ?? 0) / 1000
  // The newest time of a shared series must come last.
  for (const journal of journals.toSorted((one, other) => secondsOf(one) - secondsOf(other))) {
    failed.labels(labelOf(journal.topic)).inc(journal.count)
    owing.labels(labelOf(journal.topic)).inc(journal.owing)
    held.labels(labelOf(journal.topic)).inc(journal.held)
    last.labels(labelOf(journal.topic)).set(secondsOf(journal))
  }
}
