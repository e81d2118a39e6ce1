import type { EventLogApi } from '@goethe/core'
import {
  type CountRunsOptions,
  type Run,
  type RunCounts,
  type RunOperation,
  type Stored,
  workflowRuns,
  workflows,
} from '@goethe/workflows'

interface Invoice {
  dueAt: Date
  cents: Map<string, bigint>
  print(): string
}

declare function createInvoice(): Promise<Invoice>

async function bill(run: Run, month: number): Promise<never> {
  const invoice: Stored<Invoice> = await run.step('invoice', createInvoice, {
    timeoutMs: 5000,
    retryDelayMs: (error, attempt) => (error.status === 429 ? attempt * 1000 : undefined),
  })
  console.log(invoice.dueAt.getTime(), invoice.cents.get('rent'))
  await run.waitFor('payment', { tags: [`month:${month}`] }, { after: 'start' })
  return run.continueWith(month + 1)
}

export async function work(log: EventLogApi): Promise<void> {
  const flows = workflows(
    log,
    { bill },
    { onFailure: ({ id, error }) => console.log(id, error?.cause?.message, error?.['status']) },
  )
  const worker = await flows.work({ from: 'end', priority: 1 })
  await flows.start('bill', 'bill-7', 1, { delayMs: 1000, reuse: 'ended' })
  await worker.close()
}

export async function operate(log: EventLogApi): Promise<number> {
  const runs = workflowRuns(log)
  const options: CountRunsOptions = { state: 'failed', workflow: 'bill', limit: 1000 }
  const counts: RunCounts = await runs.counts(options)
  console.log(counts.failed + counts.queued, counts.isPartial, counts.partial?.includes('failed'))
  for (const run of (await runs.list({ tag: 'user:7' })).runs) {
    console.log(run.isQueued, run.isCancelIgnored, run.begunAt?.getTime(), run.generation)
    const operations: RunOperation[] = (await runs.describe(run.id)).afterFailure ?? []
    console.log(operations.map((operation) => [operation.run, operation.name]))
  }
  const { removedRuns = 0 } = await workflows(log, { bill }).sweep()
  return removedRuns + (await runs.erase('user:7'))
}
