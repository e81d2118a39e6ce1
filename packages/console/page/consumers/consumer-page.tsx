import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Empty, Problem } from '../parts/notice.js'
import { changeQuery, linkTo, route } from '../parts/route.js'
import { zone } from '../parts/time.js'
import { useAnswer } from '../parts/use-answer.js'
import { useLast } from '../parts/use-last.js'
import type { Cursor } from '../server/answers.js'
import { type WorkWithBacklog, workPath } from '../server/consumer-work.js'
import { type CursorName, isPlain, keyOf, loadCursor, maySee } from '../server/cursors.js'
import { BusiestValues } from './busiest-values.js'
import { ConsumerActions, ManagerNote } from './consumer-actions.js'
import { ConsumerFacts, PositionFacts, WhyJobsWait } from './consumer-facts.js'
import { TopicsLink, type View, views } from './consumer-link.js'
import { DiscardAll } from './discard-all.js'
import { FailedJobs } from './failed-jobs.js'
import { JobCounts } from './job-counts.js'
import { DelayedJobs, RunningJobs, WaitingJobs } from './open-jobs.js'
import { PlainCursor } from './plain-cursor.js'
import { QueueChart } from './queue-chart.js'
import { RetryAll } from './retry-all.js'
import { ScheduledJobs, useSchedule } from './scheduled-jobs.js'
import { retryingOf, troublesOf } from './trouble.js'
import { HoldAction } from './hold-action.js'

const refreshMs = 2000

/** The lengths that the lists of jobs can have. The last one is the most that the server lists. */
const lengths = [25, 100, 1000] as const

/** One consumer: its jobs by their states, its limits, and what an operator can do about them. */
export function ConsumerPage({ name }: { name: CursorName }): JSX.Element {
  zone.use()
  const isVisible = maySee(name)
  const { result: cursor, problem } = useAnswer(isVisible ? keyOf(name) : undefined, {
    load: (_key, options) => loadCursor(name, options),
    everyMs: refreshMs,
  })
  return (
    <main class="consumer">
      <nav aria-label="Place">
        <a href={linkTo(['consumers'])}>Consumers</a>
      </nav>
      <header class="title">
        <h1>
          {name.consumer}{' '}
          <small>
            of <TopicsLink cursor={name} />
          </small>
        </h1>
        {cursor && (
          <div class="actions">
            <RetryAll cursor={cursor} />
            <DiscardAll cursor={cursor} />
            <ConsumerActions cursor={cursor} />
            <HoldAction cursor={cursor} />
          </div>
        )}
      </header>
      <Problem text={problem} />
      {!isVisible && (
        <Empty>
          To see this consumer, you need the permission consume or admin for its topics.
        </Empty>
      )}
      {cursor === null && <Empty>These topics have no consumer with this name.</Empty>}
      {cursor && <ManagerNote cursor={cursor} />}
      {cursor && (isPlain(cursor) ? <PlainCursor cursor={cursor} /> : <Jobs cursor={cursor} />)}
    </main>
  )
}

function Jobs({ cursor }: { cursor: Cursor }): JSX.Element {
  const { show, rows } = route.use().query
  // The list must not change under the operator when its last job goes.
  const [firstView] = useState(() => worstView(cursor))
  const view = views.find((one) => one === show) ?? firstView
  const length = lengths.find((one) => String(one) === rows) ?? lengths[0]
  // Postponed jobs must not push the failing ones out of the list. `cursor.retrying` counts both kinds, and
  // `retryingOf` only the failing ones.
  const isMixed =
    view === 'delayed' &&
    retryingOf(cursor) > 0 &&
    (cursor.retrying ?? 0) > length &&
    cursor.postponed
  const limit = isMixed ? lengths[2] : length
  // `true` also asks for the backlog, which lists the waiting jobs.
  const { result, problem } = useAnswer<WorkWithBacklog>(workPath(cursor, limit, true), {
    everyMs: refreshMs,
  })
  const work = useLast(result)
  const schedule = useSchedule(cursor, refreshMs)
  const longer = lengths.find((one) => one > length)
  const list = {
    length,
    onMore: longer && (() => changeQuery({ show: view, rows: String(longer) })),
  }
  return (
    <>
      <WhyJobsWait cursor={cursor} work={work} />
      <ConsumerFacts cursor={cursor} work={work} />
      <JobCounts cursor={cursor} work={work} schedule={schedule.result} view={view} />
      <Problem text={problem} />
      {view === 'failed' && <FailedJobs cursor={cursor} />}
      {work && view === 'delayed' && <DelayedJobs cursor={cursor} work={work} {...list} />}
      {work && view === 'running' && <RunningJobs cursor={cursor} work={work} {...list} />}
      {work && view === 'waiting' && <WaitingJobs cursor={cursor} work={work} {...list} />}
      {view === 'scheduled' && <ScheduledJobs cursor={cursor} schedule={schedule} />}
      {work && view === 'busiest' && (
        <BusiestValues cursor={cursor} limit={work.backlog.limitEach} />
      )}
      <QueueChart cursor={cursor} />
      <PositionFacts cursor={cursor} />
    </>
  )
}

function worstView(cursor: Cursor): View {
  const [worst] = troublesOf(cursor)
  if (worst === 'failed') return 'failed'
  if (worst === 'retrying') return 'delayed'
  if (worst !== undefined) return 'waiting'
  if (cursor.running) return 'running'
  return cursor.retrying && !cursor.waiting ? 'delayed' : 'waiting'
}
