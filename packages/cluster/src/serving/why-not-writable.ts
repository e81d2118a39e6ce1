import type { ClusterMemberStatus } from '../cluster-member.js'
import type { CoordinatorStatus } from '../member/record-access.js'
import type { MemberView } from '../gossip/membership-view.js'

/**
 * Returns why the cluster accepts no writes, as a clause. Undefined if it accepts them, as far as
 * this member knows.
 */
export function whyNotWritable(known: ClusterMemberStatus): string | undefined {
  const { replica, members } = known
  const { role, notWritable, hearsLeader, problem } = replica
  const leader = members.get(replica.leader ?? '')
  if (role === 'leader') return notWritable ?? fullDisk(known, leader)
  // The leader sends this reason by gossip. The reason for its health may be a different one.
  if (hearsLeader) return leader?.report.notWritable ?? fullDisk(known, leader)
  if (problem !== undefined) return problem
  if (replica.clusterId === undefined) {
    return 'this member is new: it joins the existing cluster, or starts one once it has heard from all members'
  }
  const { namedLeader } = replica
  if (namedLeader !== undefined && namedLeader !== replica.member) {
    return (
      `${namedLeader} does not respond, and no other member takes over because cluster.leader names ` +
      'it: writes continue when it is back, or when cluster.leader names another member on all ' +
      'members and that one is recovered'
    )
  }
  const silence =
    replica.leader === undefined
      ? `${replica.member} knows of no leader`
      : `${replica.leader} was the leader, and ${replica.member} no longer hears from it`
  return `${silence}; ${whoTakesOver(known)}`
}

/**
 * Returns why a full disk stops writes. A leader without disk space continues to lead only if no
 * other member could accept writes either.
 */
function fullDisk(known: ClusterMemberStatus, leader: MemberView | undefined): string | undefined {
  if (leader?.report.shortOfRoom === undefined) return undefined
  const why = `${leader.member} leads, and ${leader.report.shortOfRoom}`
  if (known.replica.namedLeader !== undefined) return `${why}: free disk space there`
  return isRoomElsewhere(known)
    ? `${why}; another in-sync member has space and will soon take over`
    : `${why}; no other in-sync member has space for writes: free disk space on one of them`
}

/** True if an in-sync member other than the leader could accept writes as the leader. */
export function isRoomElsewhere({
  replica,
  members,
}: Pick<ClusterMemberStatus, 'members' | 'replica'>): boolean {
  if (replica.namedLeader !== undefined) return false
  return replica.inSync.some(({ member }) => {
    const view = members.get(member)
    const isAble =
      view?.suspected === false &&
      view.report.shortOfRoom === undefined &&
      view.report.isDamaged !== true
    return member !== replica.leader && isAble
  })
}

/** The parts of a status that decide who leads next. */
interface Candidates {
  readonly replica: Pick<ClusterMemberStatus['replica'], 'inSync' | 'leader'>
  readonly members: { get(member: string): Pick<MemberView, 'suspected'> | undefined }
  readonly coordinator: Pick<CoordinatorStatus, 'answers' | 'name'> | undefined
}

/** True if another member will soon lead without help. */
export function isTakenOver({ replica, members, coordinator }: Candidates): boolean {
  const isHeard = (name: string): boolean =>
    name !== replica.leader && members.get(name)?.suspected === false
  return coordinator?.answers !== false && replica.inSync.some(({ member }) => isHeard(member))
}

/** Returns what has to happen before there is a leader again, as a clause. */
export function whoTakesOver(candidates: Candidates): string {
  const { replica, coordinator } = candidates
  if (coordinator?.answers === false) {
    return `no member can take over the lead without ${coordinator.name}, which does not answer`
  }
  if (isTakenOver(candidates)) return 'a member in sync takes over by itself within seconds'
  const names = replica.inSync.map(({ member }) => member)
  if (names.length === 0) return 'this member does not know yet who may lead'
  return `only a member that was in sync can lead, as it has everything: start ${names.join(' or ')} again`
}
