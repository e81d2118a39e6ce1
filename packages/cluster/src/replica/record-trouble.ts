/**
 * Describes what may be wrong with the cluster's record, as sentences for people. The record, which a coordinator such
 * as etcd keeps, names the leader, its epoch (term) and the in-sync members.
 */
import type { VersionedRecord } from '../coordinator/coordinator.js'
import type { ClusterRecord } from '../record.js'

/** The message for a record that must exist but does not. */
const recordIsGone =
  'the record of the cluster is gone, and only an operator may make a new one, with goethe cluster recover ' +
  'at the leader'

/**
 * Whether a record belongs to another cluster. Then this member never changes it, not even if an
 * operator asks for it.
 */
export function isForeign(
  record: ClusterRecord | undefined,
  clusterId: string | undefined,
): boolean {
  return record !== undefined && clusterId !== undefined && record.clusterId !== clusterId
}

/** Returns why this member must not act on a record, whatever else the record says. */
export function recordTrouble(
  record: ClusterRecord | undefined,
  clusterId: string | undefined,
  seenEpoch: number,
): string | undefined {
  if (record === undefined) return clusterId === undefined ? undefined : recordIsGone
  if (isForeign(record, clusterId)) {
    return `the record is that of cluster ${record.clusterId}, this store belongs to ${clusterId}`
  }
  if (record.epoch < seenEpoch) {
    return `the record is of epoch ${record.epoch}, but ${seenEpoch} was seen already`
  }
  return undefined
}

/** Returns why this member leaves a record alone that somebody outside of the cluster holds. */
export function holderTrouble(found: VersionedRecord | undefined): string | undefined {
  if (found?.heldBy === undefined) return undefined
  const { holder, leaseMs } = found.heldBy
  return (
    `the record belongs to ${JSON.stringify(holder)}, which is no member of this cluster: the members ` +
    `wait until the record is unchanged for ${Math.ceil(leaseMs / 1000)} s`
  )
}

/** The message while a leader restores its own record. */
export const recordIsDisplaced =
  'the record is not the one that this leader wrote: an older one was put back, or somebody has changed it; ' +
  'this leader writes its own again'

/**
 * Returns why a leader can neither continue nor give way: the record names another leader of the
 * same epoch.
 */
export function rivalTrouble(
  { epoch, leader }: ClusterRecord,
  ownEpoch: number,
): string | undefined {
  if (epoch !== ownEpoch || leader === undefined) return undefined
  return (
    `the record names ${leader.member} as the leader of epoch ${epoch}, which this member leads: an older ` +
    'record was put back, and each of them took entries for its own epoch. Keep the leader that has the ' +
    'acknowledged events, and give the other one and its followers empty disks'
  )
}
