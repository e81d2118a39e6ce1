import type { MembershipView } from '../gossip/membership-view.js'
import type { ReplicaStatus } from '../replica/status.js'

/**
 * True if every in-sync member runs with an empty disk, and no known member has an entry. Only the first of them
 * gets true, so that one member acts.
 */
export function areAllDisksLost(
  { member, inSync, namedLeader, role, hearsLeader }: ReplicaStatus,
  view: MembershipView,
): boolean {
  if (namedLeader !== undefined || role === 'leader' || role === 'halted' || hearsLeader)
    return false
  const isEmptied = ({ member: name, storeId }: ReplicaStatus['inSync'][number]): boolean => {
    const found = view.get(name)
    return found !== undefined && !found.suspected && found.storeId !== storeId
  }
  return (
    inSync[0]?.member === member &&
    inSync.every(isEmptied) &&
    view.members.every(({ report }) => report.lastLsn === 0 && report.isDamaged !== true)
  )
}
