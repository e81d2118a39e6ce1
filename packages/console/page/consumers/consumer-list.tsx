import type { JSX } from 'preact'
import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { Empty, Problem } from '../parts/notice.js'
import { countText, plural } from '../parts/quantity.js'
import { linkTo, route } from '../parts/route.js'
import { TimeChart } from '../parts/time-chart.js'
import { agoText, timeText, zone } from '../parts/time.js'
import { useAnswer } from '../parts/use-answer.js'
import type { Cursor } from '../server/answers.js'
import { pathOf } from '../server/path.js'
import { may } from '../server/rights.js'
import { Delayed } from './delayed.js'
import { GivenUp } from './given-up.js'
import { Instances } from './instances.js'
import { MoveDialog } from './move-dialog.js'

const listedMax = 1000
const refreshMs = 2000

/** Where each consumer stands, and how far it is behind. */
export function ConsumerList(): JSX.Element {
  zone.use()
  const { query } = route.use()
  const { result, problem, reload } = useAnswer<{ cursors: Cursor[] }>(
    pathOf(['v1', 'cursors'], { limit: listedMax }),
    { everyMs: refreshMs },
  )
  const cursors = result?.cursors ?? []
  const lags = useLags(result?.cursors)
  const [moving, setMoving] = useState<Cursor>()
  const open = query['consumer']
  return (
    <main>
      <header class="title">
        <h1>Consumers</h1>
      </header>
      <Problem text={problem} />
      {result !== undefined && cursors.length === 0 && (
        <Empty>No consumer has a position yet.</Empty>
      )}
      {cursors.length > 0 && (
        <table class="consumers">
          <caption class="hidden">Consumers</caption>
          <thead>
            <tr>
              <th scope="col">Consumer</th>
              <th scope="col">Topics</th>
              <th scope="col">Running</th>
              <th scope="col">Behind</th>
              <th scope="col">In flight</th>
              <th scope="col">Delayed</th>
              <th scope="col">Failed</th>
              <th scope="col">Last progress</th>
              <th scope="col">
                <span class="hidden">Actions</span>
              </th>
            </tr>
          </thead>
          <tbody>
            {cursors.map((cursor) => {
              const key = keyOf(cursor)
              const isOpen = open === key
              const { inFlight = 0, retrying = 0, failed = 0 } = cursor
              return [
                <tr key={key}>
                  <th scope="row">
                    <a
                      href={linkTo(['consumers'], { consumer: isOpen ? undefined : key })}
                      aria-expanded={isOpen}
                    >
                      {cursor.consumer}
                    </a>
                  </th>
                  <td class="name">{topicsLink(cursor.topic)}</td>
                  <Instances cursor={cursor} />
                  <td class="number">{countText(cursor.lag)}</td>
                  <td class="number">{countText(inFlight - retrying)}</td>
                  <td class="number">
                    <Count count={retrying} look="delayed" of={key} />
                  </td>
                  <td class="number">
                    <Count count={failed} look="failed" of={key} />
                  </td>
                  <td>{hasMoved(cursor) && agoText(cursor.updatedAt)}</td>
                  <td class="buttons">
                    {may('consume', cursor.topic) && (
                      <button
                        type="button"
                        onClick={() => {
                          setMoving(cursor)
                        }}
                      >
                        Move
                      </button>
                    )}
                  </td>
                </tr>,
                isOpen && (
                  <tr key={`${key} details`}>
                    <td colSpan={9}>
                      <ConsumerDetails cursor={cursor} lags={lags.get(key) ?? []} />
                    </td>
                  </tr>
                ),
              ]
            })}
          </tbody>
        </table>
      )}
      {cursors.length > 0 && (
        <p class="quiet">
          Delayed events wait for a retry. Failed events were given up: they wait in a dead-letter
          topic until you retry or discard them. Programs that read through a plain cursor do not
          count as running.
        </p>
      )}
      {moving && (
        <MoveDialog
          cursor={moving}
          onMoved={reload}
          onClose={() => {
            setMoving(undefined)
          }}
        />
      )}
    </main>
  )
}

interface CountProps {
  readonly count: number
  readonly look: 'delayed' | 'failed'
  /** The key of the consumer. */
  readonly of: string
}

function Count({ count, look, of }: CountProps): JSX.Element {
  if (count === 0) return <span>0</span>
  return (
    <a
      class={`badge ${look}`}
      href={linkTo(['consumers'], { consumer: of })}
      aria-label={`${count} ${look}`}
    >
      {countText(count)}
    </a>
  )
}

interface Lag {
  readonly time: number
  readonly value: number
}

function ConsumerDetails({ cursor, lags }: { cursor: Cursor; lags: readonly Lag[] }): JSX.Element {
  const { id, sequence, updatedAt, hold, acknowledgedAhead, lag } = cursor
  const points = useMemo(() => [...lags], [lags.length])
  return (
    <div class="details">
      {Boolean(cursor.retrying) && <Delayed cursor={cursor} />}
      <GivenUp cursor={cursor} />
      <dl>
        <dt>Position</dt>
        <dd>
          {id === '0' ? 'before the first event' : `event ${id}`}
          {sequence > 0 && `, sequence ${countText(sequence)}`}
        </dd>
        <dt>Last progress</dt>
        <dd>{hasMoved(cursor) ? timeText(updatedAt) : 'none'}</dd>
        <dt>Handled ahead</dt>
        <dd>{plural(acknowledgedAhead, 'event')} after the position</dd>
        <dt>Holds events</dt>
        <dd>{hold ? 'yes: trims and retention wait for it' : 'no'}</dd>
      </dl>
      {points.length > 1 && (
        <figure>
          <TimeChart kind="line" points={points} label={`${plural(lag, 'event')} behind`} />
          <figcaption>Events behind, since this page is open</figcaption>
        </figure>
      )}
    </div>
  )
}

/** Samples of each chart; older ones go. */
const samplesMax = 900

/** Remembers how far each consumer was behind while the page is open. */
function useLags(cursors: readonly Cursor[] | undefined): ReadonlyMap<string, readonly Lag[]> {
  const lags = useRef(new Map<string, Lag[]>())
  useEffect(() => {
    const time = Date.now() / 1000
    for (const cursor of cursors ?? []) {
      const samples = lags.current.get(keyOf(cursor)) ?? []
      lags.current.set(keyOf(cursor), [...samples, { time, value: cursor.lag }].slice(-samplesMax))
    }
  }, [cursors])
  return lags.current
}

function keyOf({ topic, consumer }: Cursor): string {
  return `${topic}:${consumer}`
}

/** Before its first progress, a cursor has the time 0. */
function hasMoved({ updatedAt }: Cursor): boolean {
  return Date.parse(updatedAt) > 0
}

/** `*` and `*:order-` are the names of several topics. */
function topicsLink(topics: string): JSX.Element | string {
  if (topics === '*') return 'all topics'
  if (topics.startsWith('*::')) return topics.slice(3).replaceAll(':', ', ')
  if (topics.startsWith('*:')) return `${topics.slice(2)}*`
  return <a href={linkTo(['topics', topics])}>{topics}</a>
}
