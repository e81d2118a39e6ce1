import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { Empty, Problem } from '../parts/notice.js'
import { plural } from '../parts/quantity.js'
import type { StoredEvent } from '../server/answers.js'
import { follow } from '../server/follow.js'
import { type EventFilter, eventsPath, livePath } from './event-filter.js'
import { EventTable } from './event-table.js'

/** The newest events stay in the page; older ones are in the log. */
const eventsMax = 200

/** The table changes at most this often, however many events arrive. */
const drawMs = 250

/** New events as they arrive. While it is paused, the table stands still, and nothing is lost. */
export function LiveEvents({ filter }: { filter: EventFilter }): JSX.Element {
  const [events, setEvents] = useState<readonly StoredEvent[]>([])
  const [problem, setProblem] = useState<string>()
  const [isPaused, setIsPaused] = useState(false)
  const [waiting, setWaiting] = useState(0)
  const arrived = useRef<StoredEvent[]>([])
  const count = useRef(0)
  /** True if events are missing between the table and those that have arrived. */
  const hasGap = useRef(false)
  const paused = useRef(false)
  const key = JSON.stringify(filter)
  const draw = (): void => {
    const fresh = arrived.current.splice(0).reverse()
    if (hasGap.current) setEvents([])
    hasGap.current = false
    count.current = 0
    setWaiting(0)
    if (fresh.length > 0) setEvents((before) => [...fresh, ...before].slice(0, eventsMax))
  }
  useEffect(() => {
    const ending = new AbortController()
    setEvents([])
    const timer = setInterval(() => {
      if (paused.current) setWaiting(count.current)
      else if (arrived.current.length > 0) draw()
    }, drawMs)
    const onEvents = (some: readonly StoredEvent[], isAfterGap: boolean): void => {
      if (isAfterGap) arrived.current = []
      hasGap.current ||= isAfterGap
      count.current += some.length
      arrived.current = [...arrived.current, ...some].slice(-eventsMax)
    }
    void follow(
      {
        streamPath: (from) => livePath(filter, from),
        newestPath: (end) => eventsPath({ ...filter, end, order: 'newest' }, eventsMax),
        onEvents,
        onProblem: setProblem,
      },
      ending.signal,
    )
    return () => {
      clearInterval(timer)
      ending.abort()
      arrived.current = []
    }
  }, [key])
  const pause = (): void => {
    paused.current = !isPaused
    setIsPaused(!isPaused)
    if (isPaused) draw()
  }
  return (
    <>
      <div class="toolbar">
        <button type="button" aria-pressed={isPaused} onClick={pause}>
          Pause
        </button>
        <span role="status">
          {isPaused
            ? `${hasGap.current ? 'More than ' : ''}${plural(waiting, 'new event')} since the pause`
            : 'Following new events'}
        </span>
      </div>
      <Problem text={problem} />
      {events.length === 0 && <Empty>Waiting for the next event …</Empty>}
      {events.length > 0 && (
        <EventTable events={events} caption="New events" topic={filter.topic} />
      )}
    </>
  )
}
