/** The status of a cluster, for people and programs: the same over gRPC and HTTP. */
import { create } from '@bufbuild/protobuf'
import {
  type ClusterMember as ClusterMemberMessage,
  ClusterMemberSchema,
  type Coordinator as CoordinatorMessage,
  CoordinatorSchema,
  type DescribeClusterResponse,
  DescribeClusterResponseSchema,
} from '../gen/goethe/v1/cluster_pb.js'

/** The status of a cluster, as far as the answering member knows it. */
export interface ClusterStatus {
  /** The member that answers. */
  member: string
  /** Undefined until the member belongs to a cluster. */
  clusterId: string | undefined
  /** Role of the answering member: `leader`, `follower`, `candidate` or `halted`. */
  role: string
  /** The highest epoch that the member knows; each new leader has a higher one. */
  epoch: number
  /** The leader; undefined while there is none. */
  leader: string | undefined
  /** The leader that the configuration of the answering member names, if it names one. */
  namedLeader: string | undefined
  /** Whether the cluster takes writes. */
  writable: boolean
  /**
   * Number of in-sync members that the cluster needs to take writes; undefined if the member does
   * not know it.
   */
  minInSync: number | undefined
  /** Names of the members that have every acknowledged entry. */
  inSync: string[]
  /**
   * Names of the members with the most recent journals, as far as known: the highest epoch of the
   * last entry, then the highest number. Empty for callers without the admin right on the whole
   * log.
   */
  furthest: string[]
  /** Summary of the state, as sentences for people. */
  summary: string[]
  /**
   * The sentences of `summary` that report a problem and its remedy. Empty for callers without the
   * admin right on the whole log.
   */
  concerns: string[]
  /**
   * The service that keeps the cluster's record. Undefined if the configuration names the leader,
   * and for callers without the admin right on the whole log.
   */
  coordinator: ClusterCoordinator | undefined
  /** Empty for callers without the admin right on the whole log. */
  members: ClusterMember[]
}

/** The service through which members agree on the leader, as the answering member sees it. */
export interface ClusterCoordinator {
  /** Its common name, such as `etcd`. */
  name: string
  /** False after a failed request, until one succeeds. */
  answers: boolean
  /** Milliseconds since it last answered. */
  silentMs: number
  /** Why the last request failed; undefined while it answers. */
  reason: string | undefined
}

/** One member, as it reports itself over gossip. */
export interface ClusterMember {
  member: string
  /**
   * `leader`, `follower` or `candidate`; undefined if the member sent nothing lately, and for a
   * leader that was replaced.
   */
  role: string | undefined
  /** `serving`, `catching-up`, `draining`, `unhealthy`, or `unknown` if the member sent nothing. */
  health: string
  /** The reason for `health`, as a sentence. */
  reason: string | undefined
  /**
   * Set if the member's disk is too full to accept writes as the leader; explains the problem. Undefined if
   * there is room.
   */
  shortOfRoom: string | undefined
  inSync: boolean
  epoch: number
  /** The last entry of its journal. */
  lastLsn: number
  /** The epoch of that entry; undefined if the member has no entry, or has not reported it. */
  lastEpoch: number | undefined
  /** The last entry that it knows to be committed. */
  commitLsn: number
  /** Number of entries that it lacks. */
  behind: number
  /** Milliseconds since its last message. */
  silentMs: number
  /** True if it has been silent for so long that it has probably failed. */
  suspected: boolean
  /** `host:port` for clients; empty if the member sent nothing. */
  address: string
  /** URL of its HTTP API, if known. */
  url: string | undefined
}

export function clusterToMessage(status: ClusterStatus): DescribeClusterResponse {
  const { clusterId = '', leader = '', namedLeader = '', minInSync = 0, ...rest } = status
  const { epoch, members, coordinator, ...same } = rest
  return create(DescribeClusterResponseSchema, {
    ...same,
    clusterId,
    leader,
    namedLeader,
    minInSync,
    epoch: BigInt(epoch),
    members: members.map(memberToMessage),
    ...(coordinator !== undefined && { coordinator: coordinatorToMessage(coordinator) }),
  })
}

export function clusterFromMessage(message: DescribeClusterResponse): ClusterStatus {
  const { member, role, writable, inSync, furthest, summary, concerns, coordinator } = message
  return {
    member,
    clusterId: message.clusterId || undefined,
    role,
    epoch: Number(message.epoch),
    leader: message.leader || undefined,
    namedLeader: message.namedLeader || undefined,
    writable,
    minInSync: message.minInSync || undefined,
    inSync,
    furthest,
    summary,
    concerns,
    coordinator: coordinator && coordinatorFromMessage(coordinator),
    members: message.members.map(memberFromMessage),
  }
}

function coordinatorToMessage({
  name,
  answers,
  silentMs,
  reason = '',
}: ClusterCoordinator): CoordinatorMessage {
  return create(CoordinatorSchema, { name, answers, silentMs: BigInt(silentMs), reason })
}

function coordinatorFromMessage(message: CoordinatorMessage): ClusterCoordinator {
  const { name, answers, silentMs, reason } = message
  return { name, answers, silentMs: Number(silentMs), reason: reason || undefined }
}

function memberToMessage(member: ClusterMember): ClusterMemberMessage {
  const { role = '', reason = '', shortOfRoom = '', url = '', lastEpoch = 0, ...same } = member
  return create(ClusterMemberSchema, {
    ...same,
    role,
    reason,
    shortOfRoom,
    url,
    epoch: BigInt(member.epoch),
    lastLsn: BigInt(member.lastLsn),
    lastEpoch: BigInt(lastEpoch),
    commitLsn: BigInt(member.commitLsn),
    behind: BigInt(member.behind),
    silentMs: BigInt(Math.round(member.silentMs)),
  })
}

function memberFromMessage(message: ClusterMemberMessage): ClusterMember {
  const { member, health, inSync, suspected, address } = message
  return {
    member,
    role: message.role || undefined,
    health,
    reason: message.reason || undefined,
    shortOfRoom: message.shortOfRoom || undefined,
    inSync,
    epoch: Number(message.epoch),
    lastLsn: Number(message.lastLsn),
    lastEpoch: Number(message.lastEpoch) || undefined,
    commitLsn: Number(message.commitLsn),
    behind: Number(message.behind),
    silentMs: Number(message.silentMs),
    suspected,
    address,
    url: message.url || undefined,
  }
}
