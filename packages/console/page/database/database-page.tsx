import type { JSX } from 'preact'
import { Fact } from '../parts/fact.js'
import { Empty, Problem } from '../parts/notice.js'
import { useAnswer } from '../parts/use-answer.js'
import type { Finding, LogStatus } from '../server/answers.js'
import { type Findings, findingsPath } from '../server/findings.js'
import { caller } from '../server/rights.js'

const refresh = { everyMs: 5000 }

/** The worst comes first. */
const states = {
  bad: { text: 'Problem', look: 'failed' },
  warning: { text: 'Warning', look: 'caution' },
  good: { text: 'OK', look: 'active' },
}

/** The database of a log in PostgreSQL, and what `goethe doctor` finds in it. */
export function DatabasePage(): JSX.Element {
  const status = useAnswer<LogStatus>('v1/status', refresh)
  const path = findingsPath()
  const { result, problem } = useAnswer<Findings>(path, refresh)
  const database = status.result?.postgres
  return (
    <main>
      <header class="title">
        <h1>Database</h1>
      </header>
      <Problem text={status.problem ?? problem ?? status.result?.store.reason} />
      {database && (
        <dl class="facts">
          <Fact name="PostgreSQL">{database.serverVersion}</Fact>
          <Fact name="Address">{database.address}</Fact>
          <Fact name="Schema">{database.schema}</Fact>
          <Fact name="Schema version">{database.schemaVersion}</Fact>
          <Fact name="Round trip">
            {path === undefined &&
              (database.isReachable ? `${database.roundTripMs.toFixed(1)} ms` : 'no answer')}
          </Fact>
        </dl>
      )}
      {path === undefined && (
        <Empty>
          To see the checks of the database, you need the permission admin for all topics.
        </Empty>
      )}
      {result && <Checks findings={result.findings} />}
    </main>
  )
}

function Checks({ findings }: Findings): JSX.Element {
  const rank = ({ state }: Finding): number => Object.keys(states).indexOf(state)
  return (
    <>
      <table class="checks">
        <caption class="hidden">Checks</caption>
        <thead>
          <tr>
            <th scope="col">Check</th>
            <th scope="col">State</th>
            <th scope="col">Finding</th>
          </tr>
        </thead>
        <tbody>
          {[...findings]
            .sort((a, b) => rank(a) - rank(b))
            .map(({ what, state, message, advice }) => (
              <tr key={what}>
                <th scope="row">{what}</th>
                <td>
                  <span class={`badge state ${states[state].look}`}>{states[state].text}</span>
                </td>
                <td class="name">
                  {message}
                  {advice && (
                    <div class="advice">
                      {advice
                        .split('`')
                        .map((part, at) => (at % 2 === 0 ? part : <code key={at}>{part}</code>))}
                    </div>
                  )}
                </td>
              </tr>
            ))}
        </tbody>
      </table>
      <p class="quiet">
        These are the checks of <code>goethe doctor</code>.
        {caller.value?.isMounted !== true &&
          ' They use the database user of this server, whose privileges may differ from those of your application.'}
      </p>
    </>
  )
}
