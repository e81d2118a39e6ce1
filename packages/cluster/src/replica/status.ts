/**
 * What a member reports about itself and its followers, for people and monitoring. An `lsn` numbers the entries of the
 * replicated journal, an epoch is the term of one leader, and a store is the disk of a member. An entry becomes durable
 * on this disk, committed once all in-sync members have it, and then applied, so that readers see it.
 */
import type { Context } from './context.js'
import type { Follower } from './follower.js'
import type { Leader } from './leader.js'
import type { ClusterRecord, MemberStore, Recovery } from '../record.js'
import { isRemoved } from './rules.js'
import type { Takeover } from './takeover.js'

export interface FollowerStatus extends MemberStore {
  readonly inSync: boolean
  /** The last entry on the follower's disk. */
  readonly heldLsn: number
  /** The epoch of that entry; undefined if the journal here does not reach back to it. */
  readonly heldEpoch: number | undefined
  readonly behind: number
  readonly silentMs: number
}

export interface ReplicaStatus extends MemberStore {
  readonly clusterId: string | undefined
  readonly role: 'leader' | 'follower' | 'candidate' | 'halted'
  readonly epoch: number
  readonly leader: string | undefined
  /** The member that the configuration names as the leader, if it names one. */
  readonly namedLeader?: string | undefined
  /** On a follower: whether it has heard the leader recently. Others get this as `leader-heard`. */
  readonly hearsLeader: boolean
  readonly lastLsn: number
  /** The epoch of that entry. */
  readonly lastEpoch: number
  readonly durableLsn: number
  readonly commitLsn: number
  readonly appliedLsn: number
  /** Whether this member is in sync and its readers see committed entries with little delay. */
  readonly caughtUp: boolean
  readonly inSync: readonly MemberStore[]
  /** The fewest in-sync stores with which the leader takes writes. */
  readonly minInSync: number | undefined
  /** The `minInSync` that this member would give to a new cluster. It has no other effect. */
  readonly minInSyncOfNew: number
  /** Stores that an operator removed. */
  readonly removed?: readonly MemberStore[] | undefined
  /** The last time that an operator accepted that entries may be lost. */
  readonly recovery?: Recovery | undefined
  /** On the leader: the progress of the followers. */
  readonly followers: readonly FollowerStatus[]
  /** On the leader: why appends are refused, as a sentence. */
  readonly notWritable: string | undefined
  /** On the leader: whether it is handing over the lead. */
  readonly handsOver: boolean
  /**
   * On the leader: a sentence about the stores that came back in its epoch without entries that
   * they must have.
   */
  readonly losses?: string | undefined
  /** What keeps this member from taking part, as a sentence. */
  readonly problem: string | undefined
  /** What is damaged in this member's files, and how its healing goes. It may name files and topics. */
  readonly damage?: string | undefined
  /** What keeps this member from catching up, as a clause. It may name files and topics. */
  readonly obstacle?: string | undefined
  /** Whether an operator can make this member lead. */
  readonly mayRecover: boolean
}

export function statusOf(
  context: Context,
  takeover: Takeover,
  leader: Leader | undefined,
  follower: Follower | undefined,
  halted: string | undefined,
): Omit<ReplicaStatus, 'caughtUp' | 'mayRecover'> {
  const { self, facts, journal, applier } = context
  const record = leader?.set.record ?? takeover.record
  return {
    member: self.member,
    storeId: self.storeId,
    clusterId: facts.clusterId,
    role: roleOf(leader, follower, halted),
    epoch: facts.seenEpoch,
    leader: leader === undefined ? follower?.leader.member : self.member,
    namedLeader: context.options.namedLeader,
    hearsLeader: follower !== undefined && takeover.hearsLeader,
    lastLsn: journal.last.lsn,
    lastEpoch: journal.last.epoch,
    durableLsn: journal.durableLsn,
    commitLsn: applier.commitLsn,
    appliedLsn: applier.appliedLsn,
    inSync: record?.inSync ?? [],
    minInSync: record && context.options.rules.fewest(record),
    minInSyncOfNew: context.options.minInSync,
    removed: record?.removed,
    recovery: record?.recovery,
    followers: leader === undefined ? [] : followersOf(context, leader),
    notWritable: leader?.membership.whyNotWritable(),
    handsOver: leader?.membership.handingOver ?? false,
    losses: leader?.membership.losses,
    problem: halted ?? leader?.membership.problem ?? takeover.problem ?? removal(record, self),
  }
}

function removal(record: ClusterRecord | undefined, { storeId }: MemberStore): string | undefined {
  if (record === undefined || !isRemoved(record, storeId)) return undefined
  return 'an operator removed this store from the cluster; it may join again after goethe cluster add, or at once with an empty disk'
}

function roleOf(
  leader: Leader | undefined,
  follower: Follower | undefined,
  halted: string | undefined,
): ReplicaStatus['role'] {
  if (halted !== undefined) return 'halted'
  if (leader !== undefined) return 'leader'
  return follower === undefined ? 'candidate' : 'follower'
}

function followersOf({ journal, nowMs }: Context, leader: Leader): readonly FollowerStatus[] {
  return [...leader.followers.values()].map(({ sender, heldLsn, lastHeardMs }) => ({
    member: sender.member,
    storeId: sender.storeId,
    inSync: leader.set.has(sender.storeId),
    heldLsn,
    heldEpoch: journal.epochOf(heldLsn),
    behind: journal.last.lsn - heldLsn,
    silentMs: nowMs - lastHeardMs,
  }))
}
