/**
 * Builds the record that a member writes to the coordinator to become the leader. The record names the leader, its
 * epoch (term), and the in-sync stores, which have every committed entry.
 */
import type { ClusterRecord, Leader } from '../record.js'
import type { Context } from './context.js'

/** How this member's record succeeds the one that it found. */
interface Succession {
  /** An operator has decided that this member leads, even if entries are missing here. */
  readonly unclean: boolean
  /**
   * For an unclean succession: nothing is missing here, because this member led until its record
   * was lost.
   */
  readonly complete: boolean
  /** The record was lost or is unusable, so there may have been epochs that it does not mention. */
  readonly lost: boolean
}

/**
 * Returns the record with which this member would lead. `found` is undefined if there is no record.
 */
export function recordToAskFor(
  context: Context,
  found: ClusterRecord | undefined,
  { unclean, complete, lost }: Succession,
): ClusterRecord {
  if (found === undefined || unclean) return soleRecord(context, found, { unclean, complete, lost })
  const { options, self } = context
  const others = found.inSync.filter(({ storeId }) => storeId !== found.leader?.storeId)
  const dropsOldLeader =
    found.leader?.storeId !== self.storeId && others.length >= options.rules.fewest(found)
  const inSync = dropsOldLeader ? others : found.inSync
  const leader = leaderOf(context)
  const { leaseMs: leaseDurationMs } = options.times
  return { ...found, epoch: found.epoch + 1, leader, inSync, leaseDurationMs }
}

/** Returns a record whose in-sync set is this member alone. */
function soleRecord(
  context: Context,
  found: ClusterRecord | undefined,
  { unclean, complete, lost }: Succession,
): ClusterRecord {
  const { facts, options, self, journal } = context
  const own = { member: self.member, storeId: self.storeId }
  const { othersEpoch, clusterId = options.newClusterId } = facts
  const known = Math.max(found?.epoch ?? 0, othersEpoch)
  const epoch = lost ? options.rules.epochBehind(known) : known + 1
  const removed = found?.removed?.filter(({ storeId }) => storeId !== self.storeId) ?? []
  return {
    clusterId,
    epoch,
    leader: leaderOf(context),
    inSync: [own],
    minInSync: found?.minInSync ?? options.minInSync,
    ...(removed.length > 0 && { removed }),
    ...(unclean && {
      recovery: { ...own, epoch, lsn: journal.last.lsn, ...(complete && { complete }) },
    }),
    leaseDurationMs: options.times.leaseMs,
    renewTimeMs: 0,
  }
}

function leaderOf({ self, options }: Context): Leader {
  return { ...self, address: options.address }
}
