/** The state of a member that does not lead, as its readers see it. */
import type { ClusterMemberStatus } from '@goethe/cluster'
import { formatCount } from '@goethe/core/internal/text'
import type { StoreState } from '../store/log-store.js'

type Replica = Pick<
  ClusterMemberStatus['replica'],
  | 'appliedLsn'
  | 'caughtUp'
  | 'commitLsn'
  | 'hearsLeader'
  | 'inSync'
  | 'leader'
  | 'problem'
  | 'storeId'
>

/**
 * Returns 'following' once the member is in sync, has applied its committed entries, and knows the
 * address of its leader, which gossip provides as `leaderAddress`. Before that, clients should use
 * other members.
 */
export function followerState(replica: Replica, leaderAddress: string | undefined): StoreState {
  const { inSync, storeId, leader, problem, hearsLeader, caughtUp } = replica
  const trouble = problem === undefined ? {} : { reason: problem }
  const isInSync = inSync.some((store) => store.storeId === storeId)
  // With a problem, such as a missing record, a member can continue with the leader that it hears,
  // but cannot follow a new one.
  const canFollow = isInSync && (problem === undefined || hearsLeader)
  // Reads work without a leader, too.
  const knowsLeaderAddress = !hearsLeader || leaderAddress !== undefined
  if (canFollow && caughtUp && knowsLeaderAddress) return { type: 'following', leader, ...trouble }
  if (!canFollow)
    return { type: 'catching-up', reason: problem ?? 'This member is not in sync yet' }
  if (caughtUp) {
    const reason = `This member is in sync, but does not know the address of ${leader} yet`
    return { type: 'catching-up', reason }
  }
  const left = replica.commitLsn - replica.appliedLsn
  const reason =
    left > 0
      ? `This member is in sync, but still has to apply ${formatCount(left)} entries`
      : 'This member is in sync, but does not know yet which entries are committed'
  return { type: 'catching-up', reason }
}
