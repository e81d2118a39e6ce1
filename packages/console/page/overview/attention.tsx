import type { JSX } from 'preact'
import { ConsumerLink } from '../consumers/consumer-link.js'
import { stateOf } from '../consumers/projection-state.js'
import { TroubleBadges } from '../consumers/trouble-badges.js'
import { sorted, troublesOf } from '../consumers/trouble.js'
import { plural } from '../parts/quantity.js'
import { linkTo } from '../parts/route.js'
import { useAnswer } from '../parts/use-answer.js'
import type { ClusterStatus, LogStatus, Projection } from '../server/answers.js'
import { cursorsPath, keyOf, loadCursors } from '../server/cursors.js'
import { type Findings, findingsPath } from '../server/findings.js'
import { isInPostgres, mayBeInCluster } from '../server/status.js'
import { useRecentFailures } from '../workflows/recent-failures.js'

const refresh = { everyMs: 10_000 }
const consumersMax = 8
const projectionsMax = 3

/** Tells on the first page what is wrong. Each link leads to the cause. */
export function Attention(): JSX.Element | null {
  const rows = [
    ...useStoreRows(),
    ...useConsumerRows(),
    ...useProjectionRows(),
    ...useWorkflowRows(),
  ]
  if (rows.length === 0) return null
  return (
    <section class="attention" aria-labelledby="attention">
      <h2 id="attention">Needs attention</h2>
      <ul>{rows}</ul>
    </section>
  )
}

/** The database, the cluster or the directory. */
function useStoreRows(): JSX.Element[] {
  const reason = useAnswer<LogStatus>('v1/status', refresh).result?.store.reason
  const findings = useAnswer<Findings>(findingsPath(), refresh).result?.findings ?? []
  const cluster = useAnswer<ClusterStatus>(
    mayBeInCluster.value ? 'cluster' : undefined,
    refresh,
  ).result
  const faults = findings.filter(({ state }) => state !== 'good')
  const texts = [reason ?? [], faults.map(({ message }) => message), cluster?.concerns ?? []].flat()
  if (texts.length === 0) return []
  const isBad = reason !== undefined || faults.some(({ state }) => state === 'bad')
  const title = isInPostgres.value ? 'Database' : cluster && 'Cluster'
  return [
    <li key="store">
      <span>{title ? <a href={linkTo([title.toLowerCase()])}>{title}</a> : 'The log'}</span>
      <span class="badges">
        <span class={`badge ${isBad ? 'failed' : 'caution'}`}>{texts[0]}</span>
        {texts.length > 1 && <span class="quiet">and {texts.length - 1} more</span>}
      </span>
    </li>,
  ]
}

function useConsumerRows(): JSX.Element[] {
  const { result, problem } = useAnswer(cursorsPath, { load: loadCursors, ...refresh })
  // An empty list would say that all is well.
  if (problem !== undefined) {
    return [
      <li key="unknown">
        <span>The state of the consumers is unknown</span>
        <span class="bad">{problem}</span>
      </li>,
    ]
  }
  const all = result?.cursors ?? []
  const cursors = sorted(
    all.filter((cursor) => troublesOf(cursor).length > 0),
    'trouble',
  )
  const rows = cursors.slice(0, consumersMax).map((cursor) => (
    <li key={keyOf(cursor)}>
      <span class="name">
        <ConsumerLink cursor={cursor} />
      </span>
      <span class="badges">
        <TroubleBadges cursor={cursor} />
      </span>
    </li>
  ))
  return [...rows, ...moreRow(cursors.length - consumersMax, 'consumer')]
}

function useProjectionRows(): JSX.Element[] {
  const all =
    useAnswer<{ projections: Projection[] }>('v1/projections', refresh).result?.projections ?? []
  const troubled = (['failed', 'stalled', 'retrying'] as const).flatMap((state) =>
    all.filter((one) => stateOf(one) === state).map((projection) => ({ state, projection })),
  )
  const rows = troubled.slice(0, projectionsMax).map(({ state, projection: { name, topics } }) => {
    const href = linkTo(['projections'], { name })
    return (
      <li key={JSON.stringify([name, topics])}>
        <span class="name">
          <a href={href}>{name}</a>, a projection
        </span>
        <span class="badges">
          <a href={href} class={`badge ${state === 'retrying' ? 'caution' : 'failed'}`}>
            {state[0]!.toUpperCase() + state.slice(1)}
          </a>
        </span>
      </li>
    )
  })
  return [...rows, ...moreRow(troubled.length - projectionsMax, 'projection')]
}

function useWorkflowRows(): JSX.Element[] {
  const { failures, problem } = useRecentFailures()
  if (problem !== undefined) {
    return [
      <li key="unknown runs">
        <span>The state of the workflows is unknown</span>
        <span class="bad">{problem}</span>
      </li>,
    ]
  }
  // A run is owing if it was stopped with undos left, and suspended while no worker has code that fits it.
  return failures.map(({ topic, count, isPartial, owing, held, heldBecause }) => {
    const href = linkTo(['workflows'], { topic, state: 'failed' })
    return (
      <li key={`runs of ${topic}`}>
        <span class="name">
          <a href={href}>{topic}</a>, a journal of workflows
        </span>
        <span class="badges">
          {owing.failed > 0 && (
            <a href={linkTo(['workflows'], { topic, state: 'owing' })} class="badge failed">
              {owing.isPartial && 'At least '}
              {plural(owing.failed, 'stopped run')} with undos left
            </a>
          )}
          {held.running > 0 && (
            <a href={linkTo(['workflows'], { topic, state: 'held' })} class="badge failed">
              {held.isPartial && 'At least '}
              {plural(held.running, 'suspended run')}
            </a>
          )}
          {heldBecause && <span class="quiet name">{heldBecause.split('. ')[0]}.</span>}
          {count > 0 && (
            <a href={href} class="badge failed">
              {isPartial && 'At least '}
              {plural(count, 'failed run')} in the last day
            </a>
          )}
        </span>
      </li>
    )
  })
}

function moreRow(count: number, noun: string): JSX.Element[] {
  if (count <= 0) return []
  return [
    <li key={noun}>
      <a href={linkTo([`${noun}s`])}>{plural(count, `more ${noun}`)}</a>
    </li>,
  ]
}
