/** The events that are scheduled for the topics of a consumer. */
import type { JSX } from 'preact'
import { Empty, Problem } from '../parts/notice.js'
import { linkTo } from '../parts/route.js'
import { type Answer, useAnswer } from '../parts/use-answer.js'
import type { ScheduledEvent } from '../scheduled/scheduled-event.js'
import { ScheduledEvents } from '../scheduled/scheduled-events.js'
import { readScheduled } from '../scheduled/scheduled-page.js'
import { type CursorName, mayInAll, prefixOf, topicsOf } from '../server/cursors.js'
import type { RequestOptions } from '../server/request.js'

export interface Schedule {
  /** The next one first. */
  readonly events: readonly ScheduledEvent[]
  /** True if later events may follow. */
  readonly isPartial: boolean
}

/** Has no result if the user may not read the topics. */
export function useSchedule(cursor: CursorName, everyMs: number): Answer<Schedule> {
  return useAnswer(mayInAll('read', cursor) ? cursor.topic : undefined, {
    load: (_key, options) => loadSchedule(cursor, options),
    everyMs,
  })
}

export function ScheduledJobs({
  cursor,
  schedule,
}: {
  cursor: CursorName
  schedule: Answer<Schedule>
}): JSX.Element {
  const { result, problem } = schedule
  if (!mayInAll('read', cursor))
    return <Empty>To see these jobs, you need the permission read for the consumer's topics.</Empty>
  if (result === undefined) return <Problem text={problem} />
  const [first, second] = selectorsOf(cursor)
  const all = linkTo(['scheduled'], { topic: second ? undefined : first!.topic })
  return (
    <>
      <Problem text={problem} />
      <ScheduledEvents events={result.events} />
      {result.events.length === 0 ? (
        <Empty>No job is scheduled.</Empty>
      ) : (
        <p class="quiet">
          The log appends these events when they are due. A consumer with a query gets only those
          that match. {result.isPartial && <a href={all}>Show all scheduled events</a>}
        </p>
      )}
    </>
  )
}

async function loadSchedule(cursor: CursorName, options: RequestOptions): Promise<Schedule> {
  const pages = await Promise.all(selectorsOf(cursor).map((one) => readScheduled(one, options)))
  const events = pages
    .flatMap((page) => page.events)
    .sort((a, b) => Date.parse(a.at) - Date.parse(b.at))
  // The list ends with the first full page, because from there on it would lack the events of that page's topic.
  const end = events.findIndex(({ position }) => pages.some(({ next }) => next === position))
  return { events: end === -1 ? events : events.slice(0, end + 1), isPartial: end !== -1 }
}

function selectorsOf(cursor: CursorName): { topic?: string; prefix?: string }[] {
  const prefix = prefixOf(cursor)
  return prefix === undefined ? topicsOf(cursor).map((topic) => ({ topic })) : [{ prefix }]
}
