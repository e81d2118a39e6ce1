import { type Clock, GoetheError } from '@goethe/core'
import { type ClusterStatus, withoutPaths } from '@goethe/protocol'

/** The cluster as the services use it. */
export interface ServedCluster {
  /** Throws GOETHE_UNAVAILABLE while the member is being reopened. */
  status(): ClusterStatus
  /** Corrects this member's clock by the time of most members. */
  majorityClock(own: Clock): Pick<Clock, 'now'>
  /**
   * Hands over the leadership of this epoch to the member `to`. Default: the in-sync member with
   * the most entries. Rejects with:
   *
   * - GOETHE_NOT_LEADER if this member does not lead.
   * - GOETHE_INVALID_ARGUMENT if the other member is not in sync or has no space for writes.
   * - GOETHE_DEADLINE if the other member has not taken over in time.
   */
  handOver(epoch: number, options?: { readonly to?: string | undefined }): Promise<void>
  /**
   * Removes a member from the in-sync set until `addMember`. Rejects with:
   *
   * - GOETHE_NOT_LEADER if this member does not lead.
   * - GOETHE_INVALID_ARGUMENT if the member is the leader or does not exist.
   * - GOETHE_DEADLINE if the member has to stay until another one is in sync.
   */
  removeMember(member: string): Promise<void>
  /**
   * Admits the removed member of this name again. Rejects with GOETHE_NOT_LEADER if this member
   * does not lead, and with GOETHE_DEADLINE if the cluster record does not show the change in time.
   */
  addMember(member: string): Promise<void>
  /**
   * Sets how many members must be in sync for the cluster to accept writes. Rejects with:
   *
   * - GOETHE_NOT_LEADER if this member does not lead.
   * - GOETHE_INVALID_ARGUMENT if fewer members are in sync.
   * - GOETHE_DEADLINE if the cluster record does not show the change in time.
   */
  setMinInSync(minInSync: number): Promise<void>
  /**
   * Makes this member the leader, even if it lacks acknowledged events. Rejects with
   * GOETHE_INVALID_ARGUMENT if there is a leader, and with GOETHE_DEADLINE if this member does not
   * lead in time.
   */
  recover(): Promise<void>
}

/** Returns the cluster, or throws if the server is not a member of one. */
export function clusterOf(cluster: ServedCluster | undefined): ServedCluster {
  if (cluster !== undefined) return cluster
  throw new GoetheError(
    'GOETHE_INVALID_ARGUMENT',
    'This server is not a member of a cluster (cluster.mode); send this call to a member',
  )
}

/**
 * Returns the part of the status for every identified caller: whether the cluster works, without
 * details.
 */
export function publicPart(status: ClusterStatus): ClusterStatus {
  const summary = status.summary.slice(0, 2).map(withoutPaths)
  return { ...status, summary, concerns: [], coordinator: undefined, furthest: [], members: [] }
}
