/** The server refuses a read of all topics unless the user may read all. So a page reads one of the user's grants. */
import type { JSX } from 'preact'
import { may, readableScopes } from '../server/rights.js'
import { Empty } from './notice.js'
import { changeQuery, route } from './route.js'
import type { Selector } from './selector.js'

/** The topics that the address names, or else the first readable ones. Undefined if the user may read nothing. */
export function chosenSelector(): Selector | undefined {
  const scope = chosenScope()
  if (scope === undefined) return undefined
  return scope.endsWith('*') ? { prefix: scope.slice(0, -1) || undefined } : { topic: scope }
}

export function ScopeChoice(): JSX.Element | null {
  route.use()
  const chosen = chosenScope()
  if (chosen === undefined || chosen === '*') return null
  return (
    <select
      aria-label="Topics that you may read"
      value={chosen}
      onChange={(event) => {
        changeQuery({ in: event.currentTarget.value, after: undefined, page: undefined })
      }}
    >
      {[...new Set([...readableScopes(), chosen])].map((scope) => (
        <option key={scope} value={scope}>
          {scope}
        </option>
      ))}
    </select>
  )
}

export function NoScope(): JSX.Element {
  return <Empty>To see events, you need the permission read for their topics.</Empty>
}

function chosenScope(): string | undefined {
  const named = route.value.query['in']
  return named && may('read', named) ? named : readableScopes()[0]
}
