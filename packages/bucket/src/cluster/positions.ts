/** What the links of a cluster say about its journal, and whether a leader continues them. */
import { randomUUID } from 'node:crypto'
import { GoetheError } from '@goethe/core'
import type { JournalPlace, LeaderJournal } from '@goethe/core/contract'
import type { Link } from '../format/link.js'

/** Each link of a cluster has one, so a new leader needs only the last link. */
export interface ClusterPosition extends JournalPlace {
  readonly cluster: string
  /** True if the bucket has the entries up to here only once a checkpoint is complete. */
  readonly isOwed?: true | undefined
}

export function positionOf(
  { clusterId }: LeaderJournal,
  { lsn, epoch }: JournalPlace,
): ClusterPosition {
  return { cluster: clusterId, epoch, lsn }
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

/** Returns the position of a link. Throws unless the journal continues it. */
export function continuedPosition(
  journal: LeaderJournal,
  link: Link,
  url: string,
): ClusterPosition {
  const writerEpoch = epochOfWriter(journal, link)
  if (writerEpoch === undefined)
    throw diverged(url, 'another log or cluster has written to it last')
  if (writerEpoch > journal.epoch) {
    throw new GoetheError(
      'GOETHE_FENCED',
      `The leader of epoch ${writerEpoch} has taken over the bucket ${url}; this member leads epoch ${journal.epoch}`,
    )
  }
  const position = link.position as ClusterPosition
  if (hasEntry(journal, position, writerEpoch)) return position
  throw diverged(url, 'it may have writes that the cluster lost in goethe cluster recover')
}

function hasEntry(
  journal: LeaderJournal,
  { lsn, epoch }: JournalPlace,
  writerEpoch: number,
): boolean {
  if (lsn > journal.applied().lsn) return false
  const base = journal.base()
  if (lsn >= base.lsn) return journal.epochAt(lsn) === epoch
  // Links have only committed entries, and only a recovery loses these.
  return base.epoch === epoch || journal.recoveryEpoch <= writerEpoch
}

function diverged(url: string, why: string): GoetheError {
  return new GoetheError(
    'GOETHE_DIVERGED',
    `The cluster does not continue the bucket ${url}: ${why}. The cluster ships nothing, and the bucket is ` +
      "unchanged. To keep the cluster's log, use a new prefix. To keep the bucket's, start all members with empty disks",
  )
}
