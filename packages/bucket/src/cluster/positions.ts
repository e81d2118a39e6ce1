/** What the links of a cluster say about its journal, and whether a leader continues them. */
import { randomUUID } from 'node:crypto'
import type { GoetheError } from '@goethe/core'
import type { JournalPlace, LeaderJournal } from '@goethe/core/contract'
import { type EpochName, epochNamesMax } from '@goethe/core/internal'
import type { Link } from '../format/link.js'
import { bucketError } from '../objects/bucket-error.js'

/** Each link of a cluster has one, so a new leader needs only the last link. */
export interface ClusterPosition extends JournalPlace {
  readonly cluster: string
  /** The last name of an epoch that the writer knew. Release 0.3 has none. */
  readonly name?: string | undefined
  /** A lower position with the same content: the entries in between have nothing to ship. */
  readonly sameAs?: ClusterPosition | undefined
  /** True if the bucket has the entries up to here only once a checkpoint is complete. */
  readonly isOwed?: true | undefined
}

export function positionOf(
  { clusterId }: LeaderJournal,
  names: readonly EpochName[],
  { lsn, epoch }: JournalPlace,
): ClusterPosition {
  return { cluster: clusterId, epoch, lsn, name: names.at(-1)?.name }
}

export function newToken({ clusterId, epoch }: LeaderJournal): string {
  return `${clusterId}/${epoch}/${randomUUID()}`
}

/** The epoch of the leader that wrote the link. Undefined if it was no leader of this cluster. */
export function epochOfWriter(
  { clusterId }: LeaderJournal,
  { writer }: Pick<Link, 'writer'>,
): number | undefined {
  return writer.startsWith(`${clusterId}/`) ? Number(writer.split('/').at(-2)) : undefined
}

/**
 * Returns the position from which the journal continues a link, or throws. `stranger` is a writer that is known to be
 * no successor of this leader, whatever its epoch.
 */
export function continuedPosition(
  journal: LeaderJournal,
  names: readonly EpochName[],
  link: Link,
  url: string,
  stranger?: string,
): ClusterPosition {
  const writerEpoch = epochOfWriter(journal, link)
  if (writerEpoch === undefined)
    throw diverged(url, 'another log or cluster has written to it last')
  if (writerEpoch > journal.epoch && link.writer !== stranger) {
    throw bucketError(
      'GOETHE_FENCED',
      `The leader of epoch ${writerEpoch} has taken over the bucket ${url}; this member leads epoch ${journal.epoch}`,
    )
  }
  const position = link.position as ClusterPosition
  for (const one of [position, position.sameAs])
    if (one && fitsNames(names, one) && fitsJournal(journal, one, writerEpoch)) return one
  throw diverged(
    url,
    "it may have writes that the cluster lacks. They may come from a copy of the cluster's disks, or the " +
      'cluster has lost them through outdated disks or goethe cluster recover',
  )
}

function fitsNames(names: readonly EpochName[], { name, epoch, lsn }: ClusterPosition): boolean {
  const named = names.find((one) => one.name === name)
  if (named !== undefined && epoch <= named.epoch) return lsn <= (named.endLsn ?? Infinity)
  if (name !== undefined && named === undefined)
    return names.length >= epochNamesMax && epoch < names[0]!.epoch
  // The writer had no name for the epoch of this entry, so it must not have had one here either.
  return !names.some((one) => one.epoch === epoch && one.afterLsn < lsn)
}

function fitsJournal(
  journal: LeaderJournal,
  { lsn, epoch }: JournalPlace,
  writerEpoch: number,
): boolean {
  if (lsn > journal.applied().lsn) return false
  const base = journal.base()
  if (lsn >= base.lsn) return journal.epochAt(lsn) === epoch
  // Links have only committed entries, and only a recovery loses these.
  return base.epoch === epoch || (base.epoch > epoch && journal.recoveryEpoch <= writerEpoch)
}

function diverged(url: string, why: string): GoetheError {
  return bucketError(
    'GOETHE_DIVERGED',
    `The cluster does not continue the bucket ${url}: ${why}. The cluster uploads nothing, and the ` +
      "bucket is unchanged. To keep the cluster's log, use a new prefix. To keep the bucket's, start all " +
      'members with empty disks',
  )
}
