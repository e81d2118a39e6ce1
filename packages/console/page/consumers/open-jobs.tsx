/** The lists of a consumer's jobs that have not ended. */
import type { ComponentChildren, JSX } from 'preact'
import { openDialog } from '../parts/dialog.js'
import { Moment } from '../parts/moment.js'
import { Empty } from '../parts/notice.js'
import { countText } from '../parts/quantity.js'
import type { Cursor, EventReference } from '../server/answers.js'
import type { WorkWithBacklog } from '../server/consumer-work.js'
import { mayInAll } from '../server/cursors.js'
import { timeOfId } from '../server/ids.js'
import { isInPostgres } from '../server/status.js'
import { JobHeaders, JobRow } from '../topics/job-row.js'
import { runningOf } from './job-counts.js'
import { RetryNowDialog } from './retry-now.js'

interface ListProps {
  readonly cursor: Cursor
  readonly work: WorkWithBacklog
  /** How many jobs the list shows at most. */
  readonly length: number
  /** Undefined if the list cannot get longer. */
  readonly onMore: (() => void) | undefined
}

const attempts = { title: 'Attempts', look: 'attempts' }

export function WaitingJobs(props: ListProps): JSX.Element {
  return (
    <JobTable
      {...props}
      state="waiting"
      jobs={props.work.backlog.waiting}
      total={props.cursor.waiting}
      columns={[{ title: 'Appended', look: 'moment' }]}
    >
      {({ id }) => (
        <td>
          <Moment time={timeOfId(id)} />
        </td>
      )}
    </JobTable>
  )
}

export function RunningJobs(props: ListProps): JSX.Element {
  const { cursor, work } = props
  const columns = [
    { ...attempts, title: 'Attempt' },
    { title: 'Started', look: 'moment' },
  ]
  return (
    <JobTable
      {...props}
      state="running"
      jobs={work.running}
      total={runningOf(cursor, work)}
      columns={columns}
    >
      {(job) => (
        <>
          <td class="attempts">{job.attempt}</td>
          <td>
            <Moment time={job.startedAt} />
          </td>
        </>
      )}
    </JobTable>
  )
}

/** The jobs that have failed come before those that were only postponed. */
export function DelayedJobs(props: ListProps): JSX.Element {
  const { cursor, work } = props
  const ask = (job?: EventReference) => () =>
    openDialog(<RetryNowDialog cursor={cursor} job={job} />)
  const mayRetry = mayInAll('consume', cursor)
  const jobs = [...work.delayed].sort((a, b) => Math.sign(b.attempts) - Math.sign(a.attempts))
  const columns = [
    attempts,
    { title: 'Next attempt', look: 'moment' },
    { title: 'Error', look: '' },
    ...(mayRetry ? [{ title: 'Actions', look: 'buttons' }] : []),
  ]
  const unknown = mayInAll('read', cursor) ? missingErrorText() : 'needs the permission read'
  return (
    <>
      {mayRetry && jobs.length > 1 && (
        <p class="pager">
          <button type="button" onClick={ask()}>
            Retry all now
          </button>
        </p>
      )}
      <JobTable
        {...props}
        state="delayed"
        jobs={jobs}
        total={cursor.retrying ?? 0}
        columns={columns}
      >
        {(job) => (
          <>
            <td class="attempts">{job.attempts}</td>
            <td>
              <Moment time={job.nextAttemptAt} />
            </td>
            <td class="name error">
              {job.error ?? (
                <span class="quiet">{job.attempts === 0 ? 'none: postponed' : unknown}</span>
              )}
            </td>
            {mayRetry && (
              <td class="buttons">
                <button type="button" onClick={ask(job)}>
                  Retry now
                </button>
              </td>
            )}
          </>
        )}
      </JobTable>
    </>
  )
}

function missingErrorText(): string {
  return isInPostgres.value
    ? 'The worker gave none, or it was erased.'
    : 'The worker gave none, or a restart or an erasure has dropped it. The log keeps these errors only in memory, because they may quote events.'
}

interface JobTableProps<Job> extends Pick<ListProps, 'length' | 'onMore'> {
  readonly state: string
  readonly jobs: readonly Job[]
  readonly total: number
  /** The columns after the name and the content, and their cells. */
  readonly columns: readonly { title: string; look: string }[]
  readonly children: (job: Job) => ComponentChildren
}

function JobTable<Job extends EventReference>(props: JobTableProps<Job>): JSX.Element {
  const { state, total, columns, length, onMore, children } = props
  const jobs = props.jobs.slice(0, length)
  if (jobs.length === 0) return <Empty>No job is {state}.</Empty>
  return (
    <>
      <table class="jobs">
        <caption class="hidden">The {state} jobs</caption>
        <thead>
          <tr>
            <JobHeaders />
            {columns.map(({ title, look }) => (
              <th key={title} scope="col" class={look}>
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {jobs.map((job) => (
            <JobRow key={job.id} job={job} columns={2 + columns.length}>
              {children(job)}
            </JobRow>
          ))}
        </tbody>
      </table>
      {jobs.length === length && total > length && (
        <p class="pager">
          These are the first {countText(length)}.
          {onMore && (
            <button type="button" onClick={onMore}>
              Show more
            </button>
          )}
        </p>
      )}
    </>
  )
}
