import type { Client, ClusterStatus, ServerStatus } from '@goethe/client'
import { ArgumentError, isGoetheError } from '@goethe/core'
import { type Finding, good, warning } from '@goethe/core/internal/support'
import { messageOf } from '../output/failure.js'
import { escapeControls } from '../output/payload.js'

/**
 * Returns the cluster status of a server, a finding if the server does not report it, or undefined
 * if the server is not in a cluster.
 */
export async function clusterOf(client: Client): Promise<ClusterStatus | Finding | undefined> {
  try {
    return await client.cluster.status()
  } catch (error) {
    // The server is not in a cluster.
    if (error instanceof ArgumentError) return undefined
    if (!isGoetheError(error)) throw error
    return warning('cluster', `${messageOf(error)}.`, 'Ask another member of the cluster.')
  }
}

/** For a follower, says where appends to its log go. */
export function followerFinding(
  { logId, writable }: ServerStatus,
  cluster: ClusterStatus | Finding | undefined,
): Finding | undefined {
  if (cluster === undefined || 'state' in cluster) return undefined
  const { leader, member } = cluster
  if (writable || !cluster.writable || leader === undefined || leader === member) return undefined
  return good('log', `Appends to the log ${logId} go to the leader, ${escapeControls(leader)}.`)
}

/** Reports who leads the cluster, and what is wrong with it. */
export function* clusterFindings(cluster: ClusterStatus | Finding | undefined): Generator<Finding> {
  if (cluster === undefined) return
  if ('state' in cluster) {
    yield cluster
    return
  }
  const { leader, writable, summary, concerns } = cluster
  const text = summary.slice(0, 2).map(escapeControls).join(' ')
  yield leader !== undefined && writable
    ? good('cluster', text)
    : warning('cluster', text, 'To see what each member reports, run goethe cluster status.')
  for (const concern of concerns) {
    yield warning(
      'cluster',
      escapeControls(concern),
      'To see all members, run goethe cluster status.',
    )
  }
}
