import type { RunStatus } from '@goethe/workflows'
import type { JSX } from 'preact'
import { beginningOf } from '../parts/cut-text.js'
import { jsonText } from '../parts/json-text.js'
import { Moment } from '../parts/moment.js'
import { Empty, Problem } from '../parts/notice.js'
import { QueryField } from '../parts/query-field.js'
import { changeQuery, linkTo, linkToRun, route } from '../parts/route.js'
import { useAnswer } from '../parts/use-answer.js'
import { may } from '../server/rights.js'
import { journals, runsOf } from './journals.js'
import { RetryAll } from './retry-all.js'
import { StateBadge, elapsedText, errorText, shownStateOf, waitText } from './run-parts.js'
import { StateTabs, tabs, useCounts } from './state-tabs.js'
import { type Standstill, WorkerNotice, useStandstill } from './worker-notice.js'

const refreshMs = 3000
const summaryLength = 1000

export function RunList({ topic }: { topic: string }): JSX.Element {
  const { query } = route.use()
  const { workflow, tag, after } = query
  const tab = tabs.find((one) => one === query['state'])
  // Two tabs are no states. A run is owing if it was stopped with undos left, and suspended while no worker's code fits it.
  const owing = tab === 'owing'
  const held = tab === 'held'
  const state = owing || held ? undefined : tab
  const linkWith = (changes: typeof query | Record<string, undefined>): string =>
    linkTo(['workflows'], { ...query, after: undefined, ...changes })
  const counts = useCounts(topic, workflow)
  // Why no run can go on, if the journal's consumer is paused or has no worker.
  const standstill = useStandstill(topic)
  const { result, problem } = useAnswer(JSON.stringify([topic, tab, workflow, tag, after]), {
    load: async () => (await runsOf(topic)).list({ state, owing, held, workflow, tag, after }),
    everyMs: refreshMs,
    isCostly: workflow !== undefined,
  })
  return (
    <main>
      <header class="title">
        <h1>Workflows</h1>
        <Searches topic={topic} />
      </header>
      {standstill && result?.runs[0] && <WorkerNotice topic={topic} reason={standstill} />}
      <StateTabs
        chosen={tab}
        counts={tag ? undefined : counts.result}
        linkOf={(one) => linkWith({ state: one ?? '' })}
      />
      <Problem text={problem ?? counts.problem} />
      {state === 'failed' && result && may('append', topic) && (
        <RetryAll topic={topic} tag={tag} runs={result.runs} />
      )}
      {result?.runs.length === 0 && (
        <Empty>
          {result.next === undefined
            ? `There are no ${after === undefined ? '' : 'more '}${held ? 'suspended' : (state ?? '')} runs${workflow ? ` of ${workflow}` : ''}${owing ? ' that are stopped and owe undos' : ''}.`
            : 'The search has found no such run so far.'}
        </Empty>
      )}
      {result !== undefined && result.runs.length > 0 && (
        <RunTable topic={topic} runs={result.runs} standstill={standstill} />
      )}
      <p class="actions">
        {after !== undefined && <a href={linkWith({})}>First runs</a>}
        {result?.next !== undefined && <a href={linkWith({ after: result.next })}>More runs</a>}
      </p>
    </main>
  )
}

function Searches({ topic }: { topic: string }): JSX.Element {
  const topics = [...new Set([...(journals.use() ?? []), topic])]
  return (
    <div class="actions">
      <input
        type="search"
        aria-label="Run"
        placeholder="Id of a run"
        onChange={({ currentTarget: { value } }) => {
          if (value !== '') location.hash = linkToRun(topic, value)
        }}
      />
      <QueryField name="workflow" label="Workflow" hint="Name of a workflow" />
      <QueryField name="tag" label="Tag" hint="Tag" />
      {topics.length > 1 && (
        <select
          aria-label="Journal"
          value={topic}
          onChange={({ currentTarget }) => {
            changeQuery({ topic: currentTarget.value, workflow: undefined, after: undefined })
          }}
        >
          {topics.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
      )}
    </div>
  )
}

function RunTable({
  topic,
  runs,
  standstill,
}: {
  topic: string
  standstill: Standstill | undefined
  runs: readonly RunStatus[]
}): JSX.Element {
  return (
    <table class="runs">
      <caption class="hidden">Runs</caption>
      <thead>
        <tr>
          <th scope="col">Run</th>
          <th scope="col">Workflow</th>
          <th scope="col">State</th>
          <th scope="col" class="minor">
            Started
          </th>
          <th scope="col" class="minor">
            Took
          </th>
          <th scope="col" class="minor">
            Details
          </th>
        </tr>
      </thead>
      <tbody>
        {runs.map((run) => (
          <tr key={run.id}>
            <th scope="row">
              <a href={linkToRun(topic, run.id)}>{run.id}</a>
            </th>
            <td class="name">{run.workflow}</td>
            <td>
              <StateBadge state={shownStateOf(run, standstill)} />
            </td>
            <td class="minor">
              <Moment time={run.startedAt.toISOString()} />
            </td>
            <td class="minor number">
              {run.endedAt && elapsedText(run.endedAt.getTime() - run.startedAt.getTime())}
            </td>
            <td class="minor preview">
              <div>{beginningOf(summaryOf(run), summaryLength)}</div>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function summaryOf({ heldBecause, error, waits, endedAt, result, progress }: RunStatus): string {
  if (heldBecause !== undefined) return heldBecause
  if (error !== undefined) return errorText(error)
  if (waits.length > 0) return waits.map((wait) => `${wait.name}: ${waitText(wait)}`).join('; ')
  return jsonText(endedAt === undefined ? progress : result) ?? ''
}
