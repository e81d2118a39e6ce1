/**
 * Converts the record to a Lease and back. It uses the fields of a Lease where they exist, and
 * annotations for everything else, so that `kubectl get lease goethe -o yaml` explains the cluster
 * to a person.
 */
import type { KubernetesObject } from '../kubernetes/resource.js'
import type { ClusterRecord, Leader, MemberStore, Recovery } from '../record.js'
import type { VersionedRecord } from './coordinator.js'
import { epochMax, recordProblem } from './record-bounds.js'
import { checkRecordFormat, corruptRecord, recordFormat } from './record-json.js'

export interface Lease extends KubernetesObject {
  spec?: {
    holderIdentity?: string | null
    leaseDurationSeconds?: number | null
    leaseTransitions?: number | null
    acquireTime?: string | null
    renewTime?: string | null
    [other: string]: unknown
  }
}

const prefix = 'goethe.typusomega.io/'

/**
 * Returns the Lease that holds the record, and keeps the metadata that others have added to the
 * Lease before. It has all fields that electors read: some regard a Lease without `acquireTime` as
 * free.
 */
export function leaseOf(record: ClusterRecord, before: Pick<Lease, 'metadata' | 'spec'>): Lease {
  const { leader, epoch, leaseDurationMs, renewTimeMs } = record
  const { metadata, spec } = before
  const others = Object.entries(metadata.annotations ?? {}).filter(
    ([name]) => !name.startsWith(prefix),
  )
  const renewTime = microTime(renewTimeMs)
  const goesOn = spec?.leaseTransitions === epoch && spec.holderIdentity === leader?.member
  return {
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: {
      ...metadata,
      annotations: { ...Object.fromEntries(others), ...annotations(record) },
    },
    spec: {
      ...(leader !== undefined && {
        holderIdentity: leader.member,
        acquireTime: (goesOn && spec.acquireTime) || renewTime,
      }),
      leaseDurationSeconds: Math.ceil(leaseDurationMs / 1000),
      leaseTransitions: epoch,
      renewTime,
    },
  }
}

/**
 * Reads the record from a Lease, and its holder if that is not a member. Throws GOETHE_CORRUPT and
 * GOETHE_FORMAT like `recordOfJson`.
 */
export function recordOfLease(lease: Lease, where: string): Omit<VersionedRecord, 'token'> {
  const { spec = {}, metadata } = lease
  const annotation = (name: string): string | undefined => metadata.annotations?.[prefix + name]
  const format = annotation('format')
  if (format === undefined) {
    const holder = spec.holderIdentity ?? 'nobody'
    throw corruptRecord(where, `has no annotation ${prefix}format, and belongs to ${holder}`)
  }
  checkRecordFormat(Number(format), where)

  const leaderMember = annotation('leader')
  const record: ClusterRecord = {
    clusterId: annotation('cluster-id') ?? '',
    epoch: Number(annotation('epoch')),
    leader:
      leaderMember === undefined
        ? undefined
        : ({
            member: leaderMember,
            storeId: annotation('leader-store-id'),
            incarnation: annotation('leader-incarnation'),
            address: annotation('leader-address'),
          } as Leader),
    inSync: storesOf(annotation('in-sync') ?? ''),
    minInSync: Number(annotation('min-in-sync')),
    ...optional('removed', annotation('removed'), storesOf),
    ...optional('recovery', annotation('recovery'), recoveryOf),
    renewTimeMs: Date.parse(spec.renewTime ?? ''),
    leaseDurationMs: Number(annotation('lease-duration-ms')),
  }
  const found = isOurs(lease, record) ? { record } : taken(lease, record)
  const problem = recordProblem(found.record) ?? endProblem(lease, record)
  if (problem !== undefined) throw corruptRecord(where, problem)
  return found
}

function annotations(record: ClusterRecord): Record<string, string> {
  const { clusterId, epoch, leader, inSync, minInSync, removed, recovery } = record
  const named = {
    about: 'The record of a Goethe cluster, changed by its members alone',
    format: `${recordFormat}`,
    'cluster-id': clusterId,
    epoch: `${epoch}`,
    ...(leader !== undefined && {
      leader: leader.member,
      'leader-store-id': leader.storeId,
      'leader-incarnation': leader.incarnation,
      'leader-address': leader.address,
    }),
    'in-sync': inSync.map(lineOf).join('\n'),
    'min-in-sync': `${minInSync}`,
    ...(removed !== undefined && { removed: removed.map(lineOf).join('\n') }),
    ...(recovery !== undefined && {
      recovery: recoveryLine(recovery),
    }),
    'lease-duration-ms': `${record.leaseDurationMs}`,
  }
  return Object.fromEntries(Object.entries(named).map(([name, value]) => [prefix + name, value]))
}

function lineOf({ member, storeId }: MemberStore): string {
  return `${member} ${storeId}`
}

/** Returns the field, or nothing if the Lease does not have the annotation. */
function optional<Name extends string, Value>(
  name: Name,
  text: string | undefined,
  parse: (text: string) => Value,
): { [name in Name]?: Value } {
  return text === undefined ? {} : ({ [name]: parse(text) } as { [name in Name]: Value })
}

function recoveryLine(recovery: Recovery): string {
  const { epoch, lsn, complete } = recovery
  return `${lineOf(recovery)} ${epoch} ${lsn}${complete === true ? ' complete' : ''}`
}

function recoveryOf(line: string): Recovery {
  const [member = '', storeId = '', epoch, lsn, complete] = line.split(' ')
  const recovery = { member, storeId, epoch: Number(epoch), lsn: Number(lsn) }
  return complete === 'complete' ? { ...recovery, complete: true } : recovery
}

function storesOf(lines: string): MemberStore[] {
  return lines.split('\n').map((line) => {
    const [member = '', storeId = ''] = line.split(' ')
    return { member, storeId }
  })
}

/** Checks that another holder of the Lease has left a higher epoch for the next leader. */
function endProblem(lease: Lease, record: ClusterRecord): string | undefined {
  const transitions = lease.spec?.leaseTransitions ?? 0
  if (isOurs(lease, record) || transitions < epochMax) return undefined
  return `has reached the maximum of ${transitions} leader changes`
}

/** Returns true if the fields of the Lease match its annotations, so that a member wrote both. */
function isOurs({ spec }: Lease, { epoch, leader }: ClusterRecord): boolean {
  const [holder, transitions] = [spec?.holderIdentity ?? '', spec?.leaseTransitions ?? 0]
  return holder === (leader?.member ?? '') && transitions === epoch
}

/**
 * Reads a Lease whose fields were changed by another elector or a person. Electors do not change
 * annotations, so these still name the right in-sync set: the set changes only in this Lease, and
 * the leader of that time no longer leads. `leaseTransitions` also counts the leaderships of
 * others, so an epoch above both numbers is unused.
 */
function taken({ spec = {} }: Lease, record: ClusterRecord): Omit<VersionedRecord, 'token'> {
  const { holderIdentity: holder, leaseTransitions, leaseDurationSeconds, renewTime } = spec
  const seconds = leaseDurationSeconds ?? 0
  const renewTimeMs = Date.parse(renewTime ?? '')
  return {
    record: {
      ...record,
      leader: undefined,
      epoch: Math.max(record.epoch, leaseTransitions ?? 0),
      renewTimeMs: Number.isNaN(renewTimeMs) ? 0 : renewTimeMs,
    },
    ...(holder && {
      heldBy: { holder, leaseMs: seconds > 0 ? seconds * 1000 : record.leaseDurationMs },
    }),
  }
}

/** Formats a time with six decimals, as the API server requires. */
function microTime(ms: number): string {
  return new Date(ms).toISOString().replace('Z', '000Z')
}
