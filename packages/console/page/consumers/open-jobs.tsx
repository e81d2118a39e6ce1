import type { JSX } from 'preact'
import { Moment } from '../parts/moment.js'
import { Problem } from '../parts/notice.js'
import { useAnswer } from '../parts/use-answer.js'
import type { Cursor } from '../server/answers.js'
import {
  type ConsumerWork,
  type RetryingEvent,
  type RunningEvent,
  workPath,
} from '../server/consumer-work.js'
import { JobHeaders, JobRow } from '../topics/job-row.js'

const shownMax = 100
const refreshMs = 2000

/** The running and the retrying events of a consumer. */
export function OpenJobs({ cursor }: { cursor: Cursor }): JSX.Element {
  const { result, problem } = useAnswer<ConsumerWork>(workPath(cursor, shownMax), {
    everyMs: refreshMs,
  })
  if (problem !== undefined || result === undefined) return <Problem text={problem} />
  return (
    <>
      {result.running.length > 0 && <Running jobs={result.running} />}
      {result.delayed.length > 0 && <Retrying jobs={result.delayed} />}
    </>
  )
}

function Running({ jobs }: { jobs: readonly RunningEvent[] }): JSX.Element {
  return (
    <table class="jobs">
      <caption>Running{jobs.length === shownMax && ` (the oldest ${shownMax})`}</caption>
      <thead>
        <tr>
          <JobHeaders />
          <th scope="col" class="attempts">
            Attempt
          </th>
          <th scope="col">Started</th>
        </tr>
      </thead>
      <tbody>
        {jobs.map((job) => (
          <JobRow key={job.id} job={job} columns={4}>
            <td class="attempts">{job.attempt}</td>
            <td>
              <Moment time={job.startedAt} />
            </td>
          </JobRow>
        ))}
      </tbody>
    </table>
  )
}

function Retrying({ jobs }: { jobs: readonly RetryingEvent[] }): JSX.Element {
  return (
    <table class="jobs">
      <caption>Retrying{jobs.length === shownMax && ` (the first ${shownMax})`}</caption>
      <thead>
        <tr>
          <JobHeaders />
          <th scope="col" class="attempts">
            Attempts
          </th>
          <th scope="col" class="moment">
            Next attempt
          </th>
          <th scope="col">Error</th>
        </tr>
      </thead>
      <tbody>
        {jobs.map((job) => (
          <JobRow key={job.id} job={job} columns={5}>
            <td class="attempts">{job.attempts}</td>
            <td>
              <Moment time={job.nextAttemptAt} />
            </td>
            <td class="name">
              {job.error ?? (
                <span class="quiet">{job.attempts === 0 ? 'none: postponed' : 'not known'}</span>
              )}
            </td>
          </JobRow>
        ))}
      </tbody>
    </table>
  )
}
