import type { BasicLogApi } from '@goethe/core'
import { checkOptions } from '@goethe/core/internal/arguments'
import { Journal } from '../journal/journal.js'
import { countRuns } from './count-runs.js'
import { describeRun } from './describe-run.js'
import { erase } from './erase.js'
import { followRun } from './follow-run.js'
import { listRuns } from './list-runs.js'
import type { RetryOptions, WorkflowRuns, WorkflowRunsOptions } from './runs-api.js'
import { cancelRun, retryRun } from './cancel-and-retry.js'

/** Lists, counts, describes, cancels, retries and erases the runs of a log. It needs no code of the workflows, and bundles no worker. */
export function workflowRuns(log: BasicLogApi, options: WorkflowRunsOptions = {}): WorkflowRuns {
  checkOptions(options, ['topic'])
  const journal = new Journal(log, options.topic)
  return {
    list: (listOptions) => listRuns(journal, listOptions),
    counts: (countOptions) => countRuns(journal, countOptions),
    describe: (id) => describeRun(journal, id),
    follow: (id, followOptions) => followRun(journal, id, followOptions),
    cancel: (id, cancelOptions) => cancelRun(journal, id, cancelOptions),
    retry: (id: string, retryOptions?: RetryOptions) => retryRun(journal, id, retryOptions),
    erase: (tag) => erase(journal, tag),
  }
}
