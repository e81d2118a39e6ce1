import type { JSX } from 'preact'
import { Empty, Problem } from '../parts/notice.js'
import { countText, plural } from '../parts/quantity.js'
import { linkTo, route } from '../parts/route.js'
import { agoText, timeText, zone } from '../parts/time.js'
import { useAnswer } from '../parts/use-answer.js'
import type { Projection } from '../server/answers.js'
import { linkToEvent } from '../topics/event-links.js'
import { stateOf } from './projection-state.js'

const refreshMs = 2000

/** The worst comes first. */
const states = {
  failed: { text: 'Failed', look: 'badge failed' },
  stalled: { text: 'Stalled', look: 'badge failed' },
  retrying: { text: 'Retrying', look: 'badge caution' },
  stopped: { text: 'Not running', look: 'badge caution' },
  running: { text: 'Running', look: '' },
  ok: { text: 'OK', look: '' },
}

/** How far each projection is behind, and what went wrong last. The one that the address names comes first. */
export function ProjectionList(): JSX.Element {
  zone.use()
  const { result, problem } = useAnswer<{ projections: Projection[] }>('v1/projections', {
    everyMs: refreshMs,
  })
  const named = route.use().query['name']
  const rank = (projection: Projection): number =>
    projection.name === named ? -1 : Object.keys(states).indexOf(stateOf(projection))
  const projections = [...(result?.projections ?? [])].sort((a, b) => rank(a) - rank(b))
  return (
    <main>
      <header class="title">
        <h1>Projections</h1>
      </header>
      <Problem text={problem} />
      {result !== undefined && projections.length === 0 && (
        <Empty>No projection has reported yet.</Empty>
      )}
      {projections.length > 0 && (
        <table class="projections">
          <caption class="hidden">Projections</caption>
          <thead>
            <tr>
              <th scope="col">Projection</th>
              <th scope="col">Topics</th>
              <th scope="col">Version</th>
              <th scope="col">State</th>
              <th scope="col">Lag</th>
              <th scope="col">Last report</th>
            </tr>
          </thead>
          {projections.map((projection) => (
            <Rows key={JSON.stringify([projection.name, projection.topics])} {...projection} />
          ))}
        </table>
      )}
      {projections.some((one) => stateOf(one) === 'stalled') && (
        <p class="quiet">
          Stalled: events have waited for over a minute without a report. No worker runs, or it
          hangs.
        </p>
      )}
    </main>
  )
}

function Rows(projection: Projection): JSX.Element {
  const { name, topics, version, lag, isLagPartial, lagMs, updatedAt } = projection
  const state = stateOf(projection)
  return (
    <tbody>
      <tr class={projection.lastError && 'continued'}>
        <th scope="row">{name}</th>
        <td class="name">{topicsOf(topics)}</td>
        <td class="number">{version}</td>
        <td>
          <span class={states[state].look}>{states[state].text}</span>
        </td>
        <td>
          {countText(lag)}
          {isLagPartial && '+'}
          {lagMs >= 1000 && <span class="quiet"> (oldest: {agoText(new Date(0), lagMs)})</span>}
        </td>
        <td>{agoText(updatedAt)}</td>
      </tr>
      <LastError {...projection} />
    </tbody>
  )
}

function LastError({ lastError, state }: Projection): JSX.Element | null {
  if (lastError === undefined) return null
  const { at, attempts, event, message } = lastError
  return (
    <tr>
      <td colSpan={6} class="last-error">
        <div class="quiet">
          Last error, {timeText(at)}
          {attempts > 1 && `, after ${plural(attempts, 'attempt')}`}
          {event && ', at '}
          {event && (
            <a href={linkToEvent(event)}>
              {event.topic} #{event.sequence}
            </a>
          )}
        </div>
        <div class={state === 'ok' ? 'quiet' : ''}>
          {message ?? 'The message is erased, or you may not read these topics.'}
        </div>
      </td>
    </tr>
  )
}

function topicsOf(topics: Projection['topics']): (JSX.Element | string)[] | string {
  if (topics === '*') return 'all topics'
  if (typeof topics === 'object' && 'prefix' in topics) return `${topics.prefix}*`
  return [topics].flat().flatMap((topic, at) => [
    at > 0 ? ', ' : '',
    <a key={topic} href={linkTo(['topics', topic])}>
      {topic}
    </a>,
  ])
}
