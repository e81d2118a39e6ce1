import type { RunUndo } from '@goethe/workflows'
import type { JSX } from 'preact'
import { linkToRun } from '../parts/route.js'
import { StateBadge } from './run-parts.js'

/** What a run owes, and what it has undone. */
export function RunUndos({
  topic,
  undos,
}: {
  topic: string
  undos: readonly RunUndo[]
}): JSX.Element {
  return (
    <table class="undos">
      <caption>Undos</caption>
      <thead>
        <tr>
          <th scope="col">Operation</th>
          <th scope="col">State</th>
          <th scope="col">Workflow</th>
        </tr>
      </thead>
      <tbody>
        {undos.map(({ name, state, workflow, child }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td>
              <StateBadge state={state} />
            </td>
            <td class="name">
              {child ? <a href={linkToRun(topic, child)}>{workflow}</a> : workflow}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
