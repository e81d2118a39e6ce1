import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { Empty, Problem } from '../parts/notice.js'
import { plural } from '../parts/quantity.js'
import { useHeld } from '../parts/use-held.js'
import { heldBackText } from '../parts/use-reading.js'
import type { StoredEvent } from '../server/answers.js'
import { follow } from '../server/follow.js'
import { type EventFilter, eventsPath, livePath } from './event-filter.js'
import { EventTable } from './event-table.js'
import { useCurrentEvents } from './use-current-events.js'
import { useRemovals } from './use-removals.js'

/** The newest events stay in the page; older ones are in the log. */
const eventsMax = 200

/** The table changes at most this often, however many events arrive. */
const drawMs = 250
const removalsMs = 2000

/** What has arrived since the view began. */
interface Arrivals {
  /** The newest first. */
  readonly events: readonly StoredEvent[]
  readonly count: number
  /** How often a hidden tab has left events out, which the count lacks. */
  readonly gaps: number
}

const nothing: Arrivals = { events: [], count: 0, gaps: 0 }

interface LiveEventsProps {
  /** It must not change. */
  readonly filter: EventFilter
  /** True while the user reads in the table, which then stands still. */
  readonly isReading: boolean
}

/** New events as they arrive. While it is paused or being read, the table gets none. */
export function LiveEvents({ filter, isReading }: LiveEventsProps): JSX.Element {
  const { arrivals, problem } = useArrivals(filter)
  const [isPaused, setIsPaused] = useState(false)
  const isHeld = isPaused || isReading
  const shown = useHeld(arrivals, isHeld)
  // The events are read again whenever this text changes, which it does with each removal and each pause.
  // A removal may also have reached the events that were held back.
  const events = useCurrentEvents(
    filter,
    shown.events,
    `${useRemovals(filter, removalsMs)} ${isHeld}`,
  )
  const countSince = ({ count, gaps }: Arrivals, more: string): string =>
    `${arrivals.gaps > gaps ? more : ''}${plural(arrivals.count - count, 'new event')}`
  return (
    <>
      <div class="toolbar">
        <button type="button" aria-pressed={isPaused} onClick={() => setIsPaused(!isPaused)}>
          Pause
        </button>
        <span role="status">
          {isPaused
            ? `${countSince(shown, 'More than ')} since the pause`
            : problem !== undefined
              ? 'Interrupted. The view catches up when the server is back.'
              : shown === arrivals
                ? 'Following new events'
                : heldBackText}
        </span>
      </div>
      <Problem text={problem} />
      {(arrivals.count > arrivals.events.length || arrivals.gaps > 0) && (
        <p class="notice">
          The live view keeps only the newest {arrivals.events.length} of{' '}
          {countSince(nothing, 'more than ')}. To see the others, turn Live off.
        </p>
      )}
      {events.length === 0 && problem === undefined && <Empty>Waiting for the next event …</Empty>}
      {events.length > 0 && (
        <EventTable events={events} caption="New events" topic={filter.topic} />
      )}
    </>
  )
}

function useArrivals(filter: EventFilter): { arrivals: Arrivals; problem: string | undefined } {
  const [arrivals, setArrivals] = useState(nothing)
  const [problem, setProblem] = useState<string>()
  useEffect(() => {
    const ending = new AbortController()
    let latest = nothing
    const timer = setInterval(() => setArrivals(latest), drawMs)
    const onEvents = (some: readonly StoredEvent[], isAfterGap: boolean): void => {
      latest = {
        events: [...some.toReversed(), ...(isAfterGap ? [] : latest.events)].slice(0, eventsMax),
        count: latest.count + some.length,
        gaps: latest.gaps + Number(isAfterGap),
      }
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
    }
  }, [])
  return { arrivals, problem }
}
