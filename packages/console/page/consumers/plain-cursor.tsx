import { shownLag } from '@goethe/core/internal/cursor'
import type { JSX } from 'preact'
import { Fact } from '../parts/fact.js'
import { Empty, Problem } from '../parts/notice.js'
import { agoText } from '../parts/time.js'
import { useAnswer } from '../parts/use-answer.js'
import { useLast } from '../parts/use-last.js'
import type { Cursor, EventPage } from '../server/answers.js'
import { isOverSeveral, mayInAll, readOf } from '../server/cursors.js'
import { idText } from '../server/ids.js'
import { pathOf } from '../server/path.js'
import { EventTable } from '../topics/event-table.js'
import { LastProgress, Position, holdText, lagText, unpassedText } from './cursor-parts.js'
import { QueueChart } from './queue-chart.js'
import { waitingText } from './trouble-badges.js'
import { purposeOf } from './trouble.js'

const eventsMax = 10
const refreshMs = 2000

/** A cursor without workers: where it is, and what follows. */
export function PlainCursor({ cursor }: { cursor: Cursor }): JSX.Element {
  const { lag, isWaitingPartial, oldestWaitingAt, paused } = cursor
  const purpose = purposeOf(cursor)
  return (
    <>
      {paused && (
        <p class="notice">
          Somebody has paused this name. A pause stops only workers, so the cursor still gets
          events.
        </p>
      )}
      <dl class="facts">
        <Fact name="Position">
          <Position cursor={cursor} />
        </Fact>
        <Fact name="Lag">{lagText(cursor)}</Fact>
        <Fact name="Waiting">{isWaitingPartial && waitingText(cursor)}</Fact>
        <Fact name="Not passed yet">
          {shownLag(cursor) < lag && `${unpassedText(cursor)}, whether they match or not`}
        </Fact>
        <Fact name="Oldest waiting event">{oldestWaitingAt && agoText(oldestWaitingAt)}</Fact>
        <Fact name="Last progress">
          <LastProgress cursor={cursor} />
        </Fact>
        <Fact name="Holds events">{holdText(cursor)}</Fact>
      </dl>
      <p class="quiet">
        {purpose ??
          `This is a plain cursor. ${isWaitingPartial ? 'The lag and the list include' : 'The list includes'} the events that its query skips.`}
      </p>
      {mayInAll('read', cursor) ? (
        <NextEvents cursor={cursor} />
      ) : (
        <Empty>To see its events, you need the permission read for the cursor's topics.</Empty>
      )}
      <QueueChart cursor={cursor} />
    </>
  )
}

function NextEvents({ cursor }: { cursor: Cursor }): JSX.Element {
  const path = pathOf(['v1', 'events'], {
    ...readOf(cursor),
    from: `after:${idText(cursor.id)}`,
    limit: eventsMax,
  })
  const { result, problem } = useAnswer<EventPage>(path, { everyMs: refreshMs })
  const events = useLast(result)?.events
  return (
    <section>
      <h2>Next events</h2>
      <Problem text={problem} />
      {events?.length === 0 && <Empty>The cursor has passed all events.</Empty>}
      {events !== undefined && events.length > 0 && (
        <EventTable
          events={events}
          caption="Next events"
          topic={isOverSeveral(cursor) ? undefined : cursor.topic}
        />
      )}
    </section>
  )
}
