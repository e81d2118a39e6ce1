import type { JSX } from 'preact'
import { Problem } from '../parts/notice.js'
import { countText } from '../parts/quantity.js'
import { changeQuery, numberIn, route } from '../parts/route.js'
import { zone } from '../parts/time.js'
import { useAnswer } from '../parts/use-answer.js'
import type { Cursor } from '../server/answers.js'
import { cursorsPathOf, keyOf, loadCursors } from '../server/cursors.js'
import { maySeeCursors } from '../server/rights.js'
import { linkToConsumer, topicsText } from './consumer-link.js'
import { LastProgress, Position, lagText } from './cursor-parts.js'
import { TroubleBadges } from './trouble-badges.js'
import { sorted } from './trouble.js'

const refreshMs = 10_000
/** More rows would push the events off the screen. */
const firstLength = 4
const addedLength = 100

/** The cursors and consumers that read a topic. Those that hold its events come first, and then those with trouble. */
export function TopicCursors({
  topic,
  version,
}: {
  topic: string
  version: string | undefined
}): JSX.Element {
  zone.use()
  const length = numberIn(route.use().query['cursors']) ?? firstLength
  const maySee = maySeeCursors(topic)
  const { result, problem } = useAnswer(maySee ? cursorsPathOf({ topic }) : undefined, {
    load: loadCursors,
    everyMs: refreshMs,
    version,
  })
  const cursors = sorted(result?.cursors ?? [], 'trouble').sort(
    (a, b) => Number(holdsEvents(b)) - Number(holdsEvents(a)),
  )
  if (cursors.length === 0) return <Problem text={problem} />
  return (
    <section class="cursors">
      <Problem text={problem} />
      <table>
        <caption class="hidden">Cursors and consumers</caption>
        <thead>
          <tr>
            <th scope="col">Cursor or consumer</th>
            <th scope="col">Position</th>
            <th scope="col">Lag</th>
            <th scope="col" class="minor">
              Last progress
            </th>
          </tr>
        </thead>
        <tbody>
          {cursors.slice(0, length).map((cursor) => (
            <tr key={keyOf(cursor)}>
              <th scope="row">
                <div class="badges">
                  <a href={linkToConsumer(cursor)}>{cursor.consumer}</a>
                  {cursor.topic !== topic && <span class="quiet">of {topicsText(cursor)}</span>}
                  {holdsEvents(cursor) && (
                    <span class="badge active">
                      {cursor.hold ? 'Holds events' : 'Holds events for 14 days'}
                    </span>
                  )}
                  <TroubleBadges cursor={cursor} />
                </div>
              </th>
              <td>
                <Position cursor={cursor} topic={topic} />
              </td>
              <td class="number">{lagText(cursor)}</td>
              <td class="minor">
                <LastProgress cursor={cursor} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {cursors.length > length && (
        <p class="pager">
          These are {countText(length)} of {countText(cursors.length)}.
          <button
            type="button"
            onClick={() => changeQuery({ cursors: String(length + addedLength) })}
          >
            Show more
          </button>
        </p>
      )}
    </section>
  )
}

/** Almost every consumer has the default hold of 14 days (`boundedHold`), so it counts only while work is left. */
function holdsEvents({ hold, boundedHold, waiting, running, retrying }: Cursor): boolean {
  return hold || Boolean(boundedHold && (waiting || running || retrying))
}
