import type { JSX } from 'preact'
import { Empty, Problem } from '../parts/notice.js'
import { countText } from '../parts/quantity.js'
import { useAnswer } from '../parts/use-answer.js'
import type { ClusterMember, ClusterStatus } from '../server/answers.js'
import { mayBeInCluster } from '../server/status.js'

const refreshMs = 1000

/** Who leads, how far the others are behind, and what is wrong. */
export function ClusterPage(): JSX.Element {
  const path = mayBeInCluster.value ? 'cluster' : undefined
  const { result, problem } = useAnswer<ClusterStatus>(path, { everyMs: refreshMs })
  const isSingle = path === undefined || problem?.includes('not a member of a cluster') === true
  return (
    <main>
      <header class="title">
        <h1>Cluster</h1>
      </header>
      {isSingle ? <Empty>This server keeps the log alone.</Empty> : <Problem text={problem} />}
      {result !== undefined && (
        <>
          <div role="status">
            {result.summary.map((sentence) => (
              <p key={sentence}>{sentence}</p>
            ))}
          </div>
          {result.concerns.length > 0 && (
            <ul class="concerns">
              {result.concerns.map((sentence) => (
                <li key={sentence}>{sentence}</li>
              ))}
            </ul>
          )}
          {result.members.length > 0 && <Members status={result} />}
        </>
      )}
    </main>
  )
}

function Members({ status }: { status: ClusterStatus }): JSX.Element {
  return (
    <table>
      <caption class="hidden">Members</caption>
      <thead>
        <tr>
          <th scope="col">Member</th>
          <th scope="col">Role</th>
          <th scope="col">State</th>
          <th scope="col">Entries behind</th>
          <th scope="col">Last heard</th>
        </tr>
      </thead>
      <tbody>
        {status.members.map((member) => (
          <tr key={member.member}>
            <th scope="row">
              {member.url === undefined ? member.member : <a href={member.url}>{member.member}</a>}
            </th>
            <td>{member.member === status.leader ? 'leads' : 'follows'}</td>
            <td class={member.inSync && !member.suspected ? '' : 'bad'}>{stateOf(member)}</td>
            <td class="number">{countText(member.behind)}</td>
            <td>
              {member.member === status.member
                ? 'this server'
                : `${(member.silentMs / 1000).toFixed(1)} s ago`}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function stateOf({ inSync, suspected, health }: ClusterMember): string {
  if (suspected) return 'not heard'
  return inSync ? 'in sync' : health
}
