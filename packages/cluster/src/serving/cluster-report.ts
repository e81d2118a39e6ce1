/**
 * The status of a cluster as one member knows it, for programs. `cluster-sentences.ts` describes it
 * for people.
 *
 * It combines the member's own `replica` with what gossip has heard of the others. Gossip *suspects* a member that has
 * been silent for unusually long. An `lsn` numbers the entries of the replicated journal, and `heldLsn` is the last one
 * on a member's disk. A leader knows that of its followers directly, so its number comes before that of gossip.
 */
import type { ClusterMember, ClusterStatus } from '@goethe/protocol'
import type { ClusterMemberStatus } from '../cluster-member.js'
import type { MemberView } from '../gossip/membership-view.js'
import { sentencesOf } from './cluster-sentences.js'
import { whyNotWritable } from './why-not-writable.js'

export type { ClusterMember, ClusterStatus }

/** Returns the whole status, for administrators. */
export function clusterStatus(known: ClusterMemberStatus): ClusterStatus {
  const { replica, members: view, coordinator } = known
  const { member, clusterId, role, epoch, namedLeader, minInSync } = replica
  const inSync = replica.inSync.map((store) => store.member)
  const leader = leaderOf(known)
  const met = view.members.map((one) => memberStatus(one, replica, view.get(leader ?? '')))
  const unmet = inSync.filter((name) => view.get(name) === undefined).map(unknownMember)
  const reason = whyNotWritable(known)
  const status = {
    member,
    clusterId,
    role,
    epoch,
    leader,
    namedLeader,
    writable: reason === undefined,
    minInSync,
    inSync,
    furthest: furthest(met),
    members: [...met, ...unmet].toSorted((one, other) => (one.member < other.member ? -1 : 1)),
    coordinator: coordinator && { ...coordinator, silentMs: Math.round(coordinator.silentMs) },
  }
  return { ...status, ...sentencesOf(known, status, reason) }
}

/** Returns undefined if the followed leader has been gone for a long time. */
function leaderOf({ replica, members }: ClusterMemberStatus): string | undefined {
  const { role, leader = '', hearsLeader } = replica
  const isGone = role !== 'leader' && !hearsLeader && members.get(leader)?.suspected === true
  return isGone ? undefined : replica.leader
}

type Replica = ClusterMemberStatus['replica']

function memberStatus(
  { member, self, report, address, url, silentMs, suspected, storeId }: MemberView,
  replica: Replica,
  leader: MemberView | undefined,
): ClusterMember {
  const { health, reason, epoch, lastLsn, lastEpoch, commitLsn, shortOfRoom } = report
  const follower = replica.followers.find((one) => one.storeId === storeId)
  const leaderLsn = replica.role === 'leader' ? replica.lastLsn : (leader?.report.lastLsn ?? 0)
  const last = self ? replica : { lastLsn, lastEpoch }
  const heldLsn = follower?.heldLsn ?? last.lastLsn
  const heldEpoch = follower === undefined ? last.lastEpoch : follower.heldEpoch
  return {
    member,
    role: roleOf(report, suspected, replica.epoch),
    health,
    reason: reason ?? shortOfRoom,
    shortOfRoom,
    inSync: replica.inSync.some((store) => store.storeId === storeId),
    epoch,
    lastLsn: heldLsn,
    // Before the first entry there is no epoch.
    lastEpoch: heldEpoch || undefined,
    commitLsn: self ? replica.commitLsn : commitLsn,
    behind: Math.max(leaderLsn - heldLsn, 0),
    silentMs: Math.round(silentMs),
    suspected,
    address,
    url,
  }
}

/**
 * Returns the role that a member has reported, unless it is outdated: a leader no longer leads once
 * there is a later epoch.
 */
function roleOf(
  { role, epoch }: MemberView['report'],
  suspected: boolean,
  knownEpoch: number,
): string | undefined {
  return suspected || (role === 'leader' && epoch < knownEpoch) ? undefined : role
}

/** Describes a member that is in the record but that gossip has not found. */
function unknownMember(member: string): ClusterMember {
  return {
    member,
    role: undefined,
    health: 'unknown',
    reason: undefined,
    shortOfRoom: undefined,
    inSync: true,
    epoch: 0,
    lastLsn: 0,
    lastEpoch: undefined,
    commitLsn: 0,
    behind: 0,
    silentMs: 0,
    suspected: false,
    address: '',
    url: undefined,
  }
}

/**
 * Returns the members with the most entries. The last epoch counts first, because a longer journal
 * may contain entries that were never committed.
 */
function furthest(members: readonly ClusterMember[]): string[] {
  const [first, ...others] = members
    .filter(({ lastEpoch }) => lastEpoch !== undefined)
    .toSorted((one, other) => ahead(other, one))
  if (first === undefined) return []
  return [first, ...others.filter((one) => ahead(one, first) === 0)]
    .map(({ member }) => member)
    .toSorted()
}

function ahead(one: ClusterMember, other: ClusterMember): number {
  return one.lastEpoch! - other.lastEpoch! || one.lastLsn - other.lastLsn
}
