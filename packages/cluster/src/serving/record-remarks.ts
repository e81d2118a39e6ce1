import { formatCount } from '@goethe/core/internal/text'
import type { ClusterMemberStatus } from '../cluster-member.js'

type Replica = ClusterMemberStatus['replica']

/** Returns sentences about facts in the cluster record that people tend to forget. */
export function recordRemarks({ removed = [], recovery, losses, ...replica }: Replica): string[] {
  // A removed member that is back with an empty disk needs no sentence.
  const isBack = (name: string): boolean => replica.inSync.some(({ member }) => member === name)
  const all = new Set(removed.map(({ member }) => member))
  const names = [...all].filter((name) => !isBack(name)).toSorted()
  const out = names.length === 0 ? [] : [`An operator removed ${names.join(', ')}.`]
  const lost = losses === undefined ? [] : [`${losses}.`]
  return [...lost, ...out, ...minInSyncOf(replica), ...recoveryOf(recovery, replica.namedLeader)]
}

/**
 * Says that `cluster.minInSync` applies only to new clusters, if it differs from the value in
 * effect.
 */
function minInSyncOf({
  member,
  minInSync,
  minInSyncOfNew,
}: Pick<Replica, 'member' | 'minInSync' | 'minInSyncOfNew'>): string[] {
  if (minInSync === undefined || minInSync === minInSyncOfNew) return []
  return [
    `cluster.minInSync of ${member} is ${minInSyncOfNew}, which applies only to new clusters. ` +
      `This one needs ${minInSync}; to change that, run goethe cluster min-in-sync ${minInSyncOfNew}.`,
  ]
}

function recoveryOf(recovery: Replica['recovery'], namedLeader: string | undefined): string[] {
  if (recovery === undefined) return []
  const { member, epoch, lsn, complete } = recovery
  if (complete === true) {
    return [
      `An operator let ${member} continue to lead in epoch ${epoch} after the cluster record was lost: ` +
        'no acknowledged write is missing.',
    ]
  }
  // If cluster.leader is set, recovery has asked the other members first.
  const outcome =
    namedLeader === undefined
      ? `writes acknowledged after entry ${formatCount(lsn)} may be lost`
      : `a majority of the members in cluster.peers had nothing after entry ${formatCount(lsn)}`
  return [`An operator let ${member} lead in epoch ${epoch}: ${outcome}.`]
}
