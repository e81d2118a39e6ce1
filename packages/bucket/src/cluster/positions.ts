/**
 * Checks that a cluster's journal continues what a bucket contains, so that a leader never uploads on top of a diverged
 * history.
 *
 * - The journal is the cluster's replication log. Each entry has a log sequence number (`lsn`) and an epoch, which is
 *   the term of its leader.
 * - A link is one upload in the bucket's hash chain. It records its writer, and the journal position that it reaches.
 * - An epoch's name is a random id. It distinguishes epochs with the same number, as two copies of a cluster have.
 */
import { randomUUID } from 'node:crypto'
import type { GoetheError } from '@goethe/core'
import { epochNamesMax } from '@goethe/core/internal/basics'
import type { EpochName, JournalPlace, LeaderJournal } from '@goethe/core/internal/level'
import type { Link } from '../format/link.js'
import { bucketError } from '../objects/bucket-error.js'

/**
 * The journal position that a link reaches. Each link of a cluster stores one, so a new leader needs only the last
 * link.
 */
export interface ClusterPosition extends JournalPlace {
  readonly cluster: string
  /** The newest epoch name that the writer knew. Links of release 0.3 have none. */
  readonly name?: string | undefined
  /** A lower position with the same content: the entries in between have nothing to upload. */
  readonly sameAs?: ClusterPosition | undefined
  /** True if the bucket lacks entries up to this position until a checkpoint, which is a full copy, is complete. */
  readonly isOwed?: true | undefined
}

export function positionOf(
  { clusterId }: LeaderJournal,
  names: readonly EpochName[],
  { lsn, epoch }: JournalPlace,
): ClusterPosition {
  return { cluster: clusterId, epoch, lsn, name: names.at(-1)?.name }
}

/** Returns a unique value for the `writer` of a leader's links. `epochOfWriter` parses it. */
export function newToken({ clusterId, epoch }: LeaderJournal): string {
  return `${clusterId}/${epoch}/${randomUUID()}`
}

/** The epoch of the leader that wrote the link. Undefined if the writer was not a leader of this cluster. */
export function epochOfWriter(
  { clusterId }: LeaderJournal,
  { writer }: Pick<Link, 'writer'>,
): number | undefined {
  return writer.startsWith(`${clusterId}/`) ? Number(writer.split('/').at(-2)) : undefined
}

/**
 * Returns the journal position after which uploads continue. Throws GOETHE_FENCED if a later leader wrote the link, and
 * GOETHE_DIVERGED if the link may be from another history. `foreignWriter` is a writer that is known not to be a successor
 * of this leader, even if its epoch is higher.
 */
export function continuedPosition(
  journal: LeaderJournal,
  names: readonly EpochName[],
  link: Link,
  url: string,
  foreignWriter?: string,
): ClusterPosition {
  const writerEpoch = epochOfWriter(journal, link)
  if (writerEpoch === undefined)
    throw divergedError(url, 'another log or cluster has written to it last')
  if (writerEpoch > journal.epoch && link.writer !== foreignWriter) {
    throw bucketError(
      'GOETHE_FENCED',
      `The leader of epoch ${writerEpoch} has taken over the bucket ${url}; this member leads epoch ${journal.epoch}`,
    )
  }
  const position = link.position as ClusterPosition
  for (const one of [position, position.sameAs])
    if (one && matchesEpochNames(names, one) && matchesJournal(journal, one, writerEpoch))
      return one
  throw divergedError(
    url,
    "it may have writes that the cluster lacks. They may come from a copy of the cluster's disks, or the " +
      'cluster has lost them through outdated disks or goethe cluster recover',
  )
}

/** Whether the position agrees with the epoch names that this cluster has stored. */
function matchesEpochNames(
  names: readonly EpochName[],
  { name, epoch, lsn }: ClusterPosition,
): boolean {
  const named = names.find((one) => one.name === name)
  if (named !== undefined && epoch <= named.epoch) return lsn <= (named.endLsn ?? Infinity)
  // An unknown name is acceptable only if it is so old that the bounded list may have dropped it.
  if (name !== undefined && named === undefined)
    return names.length >= epochNamesMax && epoch < names[0]!.epoch
  // The writer knew no name for this entry's epoch, so this cluster must not have named that epoch before the entry.
  return !names.some((one) => one.epoch === epoch && one.afterLsn < lsn)
}

/** Whether the leader has applied the entry with this `lsn` and epoch. */
function matchesJournal(
  journal: LeaderJournal,
  { lsn, epoch }: JournalPlace,
  writerEpoch: number,
): boolean {
  if (lsn > journal.applied().lsn) return false
  const base = journal.base()
  if (lsn >= base.lsn) return journal.epochAt(lsn) === epoch
  // The journal no longer has the entry. But links contain only committed entries, and only `goethe cluster recover`
  // can lose those.
  return base.epoch === epoch || (base.epoch > epoch && journal.recoveryEpoch <= writerEpoch)
}

function divergedError(url: string, why: string): GoetheError {
  return bucketError(
    'GOETHE_DIVERGED',
    `The cluster does not continue the bucket ${url}: ${why}. The cluster uploads nothing, and the ` +
      "bucket is unchanged. To keep the cluster's log, use a new prefix. To keep the bucket's, start all " +
      'members with empty disks',
  )
}
