/** What the page of a consumer tells beside its jobs. */
import type { JSX } from 'preact'
import { Fact } from '../parts/fact.js'
import { countText, plural } from '../parts/quantity.js'
import { linkTo } from '../parts/route.js'
import { agoText } from '../parts/time.js'
import type { Cursor } from '../server/answers.js'
import type { WorkWithBacklog, LimitEach } from '../server/consumer-work.js'
import { LastProgress, Position, holdText, unpassedText } from './cursor-parts.js'
import { rateText } from './limit-table.js'
import { purposeOf, troublesOf } from './trouble.js'

interface FactsProps {
  readonly cursor: Cursor
  readonly work: WorkWithBacklog | undefined
}

/** Says what keeps the jobs from starting, as far as the log knows it. */
export function WhyJobsWait({ cursor, work }: FactsProps): JSX.Element {
  const reason = reasonOf(cursor, work)
  return <div role="status">{reason && <p class="notice">{reason}</p>}</div>
}

function reasonOf(cursor: Cursor, work: WorkWithBacklog | undefined): string | undefined {
  if (cursor.paused) return 'The consumer is paused. It starts no job until somebody resumes it.'
  const purpose = purposeOf(cursor)
  if (purpose !== undefined) return purpose
  if (work?.instances === 0 && (cursor.waiting || cursor.retrying))
    return 'Jobs wait, but no worker is running.'
  if (work === undefined || cursor.waiting === 0) return undefined
  const { limit } = work
  if (limit && limit.running >= (limit.concurrency ?? Infinity))
    return `Jobs wait, because all slots of the limit ${limit.name} are in use.`
  if (!troublesOf(cursor).includes('stalled')) return undefined
  return 'No job has ended for five minutes, although a worker is connected. A rate may be used up, or the jobs may wait for a delayed one in their order.'
}

export function ConsumerFacts({ cursor, work }: FactsProps): JSX.Element {
  const limit = work?.limit
  const limitEach = work?.backlog.limitEach
  return (
    <dl class="facts">
      <Fact name="Workers">{work && (work.instances || 'none')}</Fact>
      <Fact name="Last progress">
        <LastProgress cursor={cursor} />
      </Fact>
      <Fact name="Lost to retention or trims">
        {cursor.lastLostAt &&
          `${plural(cursor.lost!, 'unfinished job')}, the last ${agoText(cursor.lastLostAt)}`}
      </Fact>
      <Fact name="Shared limit">
        {limit && (
          <>
            <a href={linkTo(['consumers'], { show: 'limits', search: limit.name })}>{limit.name}</a>
            :{' '}
            {[
              `${countText(limit.running)}${limit.concurrency ? ` of ${countText(limit.concurrency)}` : ''} running`,
              rateText(limit) ?? [],
              `priority ${limit.priority}`,
            ]
              .flat()
              .join(', ')}
          </>
        )}
      </Fact>
      {limitEach && <Fact name={`Limit for each ${limitEach.by}`}>{limitEachText(limitEach)}</Fact>}
    </dl>
  )
}

function limitEachText(limit: LimitEach): string {
  const places = limit.concurrency === undefined ? [] : `${countText(limit.concurrency)} at a time`
  return [places, rateText(limit) ?? []].flat().join(', ')
}

/** What matters for trims and moves, but seldom for finding a fault. */
export function PositionFacts({ cursor }: { cursor: Cursor }): JSX.Element {
  const { acknowledgedAhead } = cursor
  return (
    <details class="position">
      <summary>Position in the log</summary>
      <dl class="facts">
        <Fact name="Position">
          <Position cursor={cursor} />
        </Fact>
        <Fact name="Not passed yet">{unpassedText(cursor)}, whether they match or not</Fact>
        <Fact name="Handled ahead">{plural(acknowledgedAhead, 'event')}</Fact>
        <Fact name="Holds events">{holdText(cursor)}</Fact>
      </dl>
    </details>
  )
}
