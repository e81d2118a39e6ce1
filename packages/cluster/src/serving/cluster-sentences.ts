/**
 * Describes the status of a cluster in sentences for people. Each sentence states a fact and, if
 * needed, what to do.
 *
 * One member builds the status from its own view, so "this member" is the one that responds. A member is `suspected` if
 * it has been silent for too long. The coordinator is the external service, such as etcd, that a member needs to become
 * the leader.
 */
import { formatCount } from '@goethe/core/internal/text'
import type { ClusterMember, ClusterStatus } from '@goethe/protocol'
import type { ClusterMemberStatus } from '../cluster-member.js'
import { clockRemarks } from './clock-remarks.js'
import { recordRemarks } from './record-remarks.js'

/** The fields of the status response from which the sentences are made. */
type ReportedStatus = Omit<ClusterStatus, 'summary' | 'concerns'>

/**
 * `summary` says who leads, then whether the cluster accepts writes, and then lists all problems. `concerns` has only
 * the problems. `known` is this member's view of the cluster. `notWritable` is the reason why writes fail, if they do.
 */
export function sentencesOf(
  known: ClusterMemberStatus,
  reported: ReportedStatus,
  notWritable: string | undefined,
): Pick<ClusterStatus, 'summary' | 'concerns'> {
  const { leader, members, furthest: names } = reported
  // A member that refuses others, or is refused, knows too little to say who has the most entries.
  const most =
    leader === undefined && known.refusals.size === 0 ? mostEntriesSentence(members, names) : []
  const concerns = [
    ...coordinatorConcern(known),
    ...refusalConcerns(known),
    ...unhealthyMembers(members, known.replica),
    ...members.flatMap((member) => memberConcern(member, known)),
    ...recordRemarks(known.replica),
    ...clockRemarks(known.members.members),
  ]
  return {
    summary: [
      leaderSentence(known, reported),
      writableSentence(known, reported, notWritable),
      ...most,
      ...concerns,
    ],
    concerns,
  }
}

function leaderSentence(
  { replica }: ClusterMemberStatus,
  { member, leader, epoch }: ReportedStatus,
): string {
  if (leader === undefined) {
    return `${member} knows of no leader; the last epoch that it knows is ${epoch}.`
  }
  const hasContact = replica.role === 'leader' || replica.hearsLeader
  return hasContact
    ? `${leader} leads, since epoch ${epoch} began.`
    : `${leader} led when it was last heard, in epoch ${epoch}.`
}

function writableSentence(
  { replica }: ClusterMemberStatus,
  { member, inSync, members, minInSync }: ReportedStatus,
  reason: string | undefined,
): string {
  const needed = minInSync === undefined ? '' : `, ${minInSync} needed`
  if (reason === undefined) {
    return `Writable: in sync ${inSync.length} of ${members.length}${needed}.`
  }
  // A problem of this member alone says nothing about the others.
  const isOwn = replica.role !== 'leader' && reason === replica.problem
  return isOwn ? `Not writable through ${member}: ${reason}.` : `Not writable: ${reason}.`
}

/** Names the members with the most journal entries, which helps an operator to choose the next leader. */
function mostEntriesSentence(
  members: readonly ClusterMember[],
  names: readonly string[],
): string[] {
  const one = members.find(({ member }) => member === names[0])
  if (one?.lastEpoch === undefined) return []
  const who = names.length === 1 ? `${names[0]} has` : `${names.join(', ')} have`
  return [
    `${who} the most entries, as far as is known: up to entry ${formatCount(one.lastLsn)} of epoch ${one.lastEpoch}.`,
  ]
}

/** Says which members get no response from the coordinator, and what that means for failover and for writes. */
function coordinatorConcern({ replica, members, coordinator }: ClusterMemberStatus): string[] {
  if (coordinator === undefined) return []
  const { name, answers, silentMs, reason } = coordinator
  const present = members.members.filter(({ suspected }) => !suspected)
  const withoutCoordinator = present.filter(({ self, report }) => {
    return self ? !answers : report.coordinatorSilentMs !== undefined
  })
  if (withoutCoordinator.length === 0) return []
  const longestMs = Math.max(
    ...withoutCoordinator.map(({ self, report }) =>
      self ? silentMs : report.coordinatorSilentMs!,
    ),
  )
  const why = answers ? '' : ` (${reason})`
  const since = `for ${Math.round(longestMs / 1000)} s${why}`
  const look = `look at ${name}, and at the network between it and the members`
  if (withoutCoordinator.length < present.length) {
    const names = withoutCoordinator.map(({ member }) => member).join(', ')
    return [`${names} got no answer from ${name} ${since}, and cannot take over the lead: ${look}.`]
  }
  if (replica.role !== 'leader' && !replica.hearsLeader) {
    return [
      `No member got an answer from ${name} ${since}. Until it answers, no member can take over the lead, ` +
        `and nothing is written: ${look}.`,
    ]
  }
  const inSync = replica.inSync.map(({ member }) => member).join(', ')
  return [
    `No member got an answer from ${name} ${since}. Until it answers, no other member can take over the ` +
      `lead, and writes stop if one of those in sync (${inSync}) fails: ${look}.`,
  ]
}

/** Names members that report a problem. Those with the same problem share a sentence. */
function unhealthyMembers(
  members: readonly ClusterMember[],
  { member: asked, role, hearsLeader, problem }: ClusterMemberStatus['replica'],
): string[] {
  const unreported = members.filter(({ member, health, reason, suspected }) => {
    // `writableSentence` has already reported this member's own problem.
    const lacksLeader = role !== 'leader' && !hearsLeader
    const isReported = member === asked && lacksLeader && reason === problem
    return health === 'unhealthy' && !suspected && !isReported
  })
  return [...Map.groupBy(unreported, ({ reason }) => reason)].map(([reason, group]) => {
    const unhealthy = group.map(({ member }) => member)
    const why = reason === undefined ? '' : `: ${reason}`
    return `${unhealthy.join(', ')} ${unhealthy.length === 1 ? 'is' : 'are'} unhealthy${why}.`
  })
}

/** Says why this member and others refuse each other. */
function refusalConcerns({ replica, refusals }: ClusterMemberStatus): string[] {
  return [...refusals.values()]
    .filter((reason) => reason !== replica.problem)
    .map((reason) => `${reason}.`)
}

/** Returns at most one sentence about a member's problem. `unhealthyMembers` reports the health 'unhealthy'. */
function memberConcern(
  { member, health, reason, shortOfRoom, suspected, silentMs, behind }: ClusterMember,
  { replica, refusals, unreached, outdated }: ClusterMemberStatus,
): string[] {
  if (!suspected && outdated?.has(member)) return [`${outdated.get(member)}.`]
  const why = reason === undefined ? '' : `: ${reason}`
  // Another sentence reports the refusal, which explains why that member is silent.
  if (refusals.has(member) && (suspected || health === 'unknown')) return []
  if (suspected) {
    const silence = `${member} was not heard from for ${Math.round(silentMs / 1000)} s`
    return unreached.has(member)
      ? [
          `${silence}; it is probably gone: check whether its server runs and the others can reach it.`,
        ]
      : [
          `${silence}, although it is connected: check in its log whether it reaches the others ` +
            'at their addresses in cluster.peers.',
        ]
  }
  const unreachedWhy = unreached.get(member)
  if (unreachedWhy !== undefined) return [`${unreachedWhy}.`]
  switch (health) {
    case 'serving':
      return shortOfRoom === undefined || member === replica.leader
        ? []
        : [`${member} would reject writes as the leader: ${shortOfRoom}.`]
    case 'catching-up':
      return [`${member} is catching up, ${formatCount(behind)} entries behind${why}.`]
    case 'draining':
      return [`${member} is about to stop.`]
    case 'unhealthy':
      return []
    case 'unknown':
      return [`${member} is in sync according to the cluster record, but was never heard from.`]
    default:
      return [`${member} is ${health}${why}.`]
  }
}
