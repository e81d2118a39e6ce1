/**
 * Makes a cluster's leader the writer of the bucket. It restores a cluster that has no log, or finds where the bucket's
 * copy ends. Then it *claims* the bucket: it appends a link, one of the numbered uploads that form the bucket's chain,
 * which fences the previous writer. The result is a `Shipper`, which does the uploads.
 *
 * A position is an entry (`lsn`) of the cluster's journal. It `isOwed` if the bucket lacks entries up to it, which only
 * a checkpoint, a full copy, can supply. `link.gap` is the number of the last link before which writes are missing, and
 * `reached.gap` is the last such gap that the reader's copy has filled. `epochOfWriter` is undefined for a link that no
 * leader of this cluster has written.
 */
import type { EpochNames, LeaderJournal } from '@goethe/core/internal/level'
import { anotherLog } from '../directory/log-directory.js'
import type { Link } from '../format/link.js'
import { unusable } from '../objects/object-store.js'
import type { BucketSettings } from '../options.js'
import { ChainReader, type RestoreProgress, type Target } from '../reading/chain-reader.js'
import { firstLink } from '../reading/checkpoints.js'
import { lastLink } from '../reading/last-link.js'
import { locked } from '../writing/ask-writer.js'
import { claim } from '../writing/claim.js'
import { Shipper } from '../writing/shipper.js'
import type { ConfirmedLead } from './confirmed-lead.js'
import { JournalSource } from './journal-source.js'
import { type ClusterPosition, continuedPosition, epochOfWriter, newToken } from './positions.js'
import { RestoringCluster } from './restoring-cluster.js'
import { bucketError } from '../objects/bucket-error.js'

const formerLeader =
  "it may be this cluster's former leader, which is cut off from the other members, or a copy of the cluster. " +
  'Stop it, or let it reach the members again'

/** True if the store is empty, or a restore has not ended. */
export async function lacksLog(
  { objectBytes }: BucketSettings,
  journal: LeaderJournal,
): Promise<boolean> {
  return (
    (await journal.isEmpty()) ||
    (await new RestoringCluster(journal, objectBytes).mark()) !== undefined
  )
}

/** What all claims of one leader share during its epoch. */
interface Leader {
  readonly journal: LeaderJournal
  readonly names: EpochNames
  readonly lead: ConfirmedLead
}

interface Restoring {
  onProgress(progress: RestoreProgress): void
  /** True if a running writer has answered an earlier attempt. */
  readonly wasRefused: boolean
}

/** The log stays closed until the claim, so a cluster never serves a copy of a log whose writer still runs. */
export async function restoreAndClaim(
  settings: BucketSettings,
  leader: Leader,
  { onProgress, wasRefused }: Restoring,
): Promise<Shipper<ClusterPosition>> {
  const { journal, names } = leader
  const { bucket } = settings
  const source = new JournalSource(settings, journal, names)
  const target = new RestoringCluster(journal, settings.objectBytes)
  const first = await firstLink(bucket)
  if (first === undefined && !(await journal.isEmpty()))
    throw unusable(bucket.url, 'it has no log, but the cluster has begun to restore one')
  // An unfinished restore has left a mark in the store, which names the link that it has reached.
  const marked = await target.load()
  if (marked !== undefined && marked.link.chain !== first?.chain) throw anotherLog(bucket.url)
  const reader = new ChainReader(bucket, target, { reached: marked, onProgress })
  if (first !== undefined) {
    await reader.checkReached()
    await reader.catchUp()
  }
  await target.settle()
  if (first?.log !== undefined && (await source.logId()) === undefined)
    throw unusable(bucket.url, 'it has no complete copy of a log yet')
  const last = reader.reached?.link
  // A foreign writer has refused this cluster, and has not released the bucket since. So refuse the claim.
  // Otherwise a cluster with a wrong setting would wait for the first silence of that writer, and then fence it.
  if (
    wasRefused &&
    !settings.takeOver &&
    last &&
    last.kind !== 'released' &&
    epochOfWriter(journal, last) === undefined
  )
    throw locked(bucket, 'stop it, and then start the members of this cluster again')
  await source.nameEpoch()
  const shipper = await claimAt(settings, leader, source, reader, () => {
    const { reached } = reader
    const position = source.positionOf(journal.applied())
    return reached && reached.link.gap > reached.gap ? { ...position, isOwed: true } : position
  })
  await target.finish().catch(async (error: unknown) => {
    await shipper.abandon()
    throw error
  })
  return shipper
}

/**
 * Changes nothing in the log, and nothing in a bucket whose history the cluster does not continue. `onFound` gets the
 * last entry that the bucket has.
 */
export async function continueAndClaim(
  settings: BucketSettings,
  leader: Leader,
  onFound: (lsn: number) => void,
): Promise<Shipper<ClusterPosition>> {
  const { journal, names } = leader
  const { bucket } = settings
  const source = new JournalSource(settings, journal, names)
  await names.load()
  await source.nameEpoch()
  const logId = await source.logId()
  const link = (await firstLink(bucket)) && (await lastLink(bucket))
  // If this member still leads, a higher epoch belongs to a copy of the cluster.
  const isLater = link !== undefined && (epochOfWriter(journal, link) ?? 0) > journal.epoch
  const foreignWriter = isLater && (await leads(settings, journal)) ? link.writer : undefined
  const check = (link: Link): ClusterPosition => {
    if (link.log !== undefined && link.log !== logId) throw anotherLog(bucket.url)
    const position = continuedPosition(journal, names.all, link, bucket.url, foreignWriter)
    if (!position.isOwed) onFound(position.lsn)
    return position
  }
  const moved = (): Promise<never> =>
    Promise.reject(
      bucketError('GOETHE_FENCED', `Another writer has changed the bucket ${bucket.url}`),
    )
  // This reader only checks new links. One that it would have to apply comes from another writer.
  const target: Target = { adopts: (link) => Boolean(check(link)), apply: moved, replace: moved }
  const reached = link && { link, gap: check(link).isOwed ? 0 : link.gap }
  const reader = new ChainReader(bucket, target, { reached })
  return claimAt(settings, leader, source, reader, () =>
    reader.reached === undefined
      ? { ...source.positionOf(journal.applied()), isOwed: true }
      : check(reader.reached.link),
  )
}

/** `current` returns how far the chain, as the reader has it now, has the entries of the journal. */
async function claimAt(
  settings: BucketSettings,
  { journal, lead }: Leader,
  source: JournalSource,
  reader: ChainReader,
  current: () => ClusterPosition,
): Promise<Shipper<ClusterPosition>> {
  const chain = await claim(settings, reader, {
    token: newToken(journal),
    logId: await source.logId(),
    needsCheckpoint: () => current().isOwed === true,
    isSuccessor: (link) => (epochOfWriter(journal, link) ?? Infinity) <= journal.epoch,
    adviceOn: (link) => (epochOfWriter(journal, link) === undefined ? undefined : formerLeader),
    knownUntil: () => settings.bucket.now() - lead.ageMs,
    positionOf({ kind, opensGap }, last) {
      if (kind === 'claim') return current()
      // `renewedAt` is the position of the snapshot whose checkpoint is to fill the new gap.
      return opensGap ? { ...source.renewedAt, isOwed: true } : last!.position
    },
  })
  const { isOwed, ...position } = chain.reached!.link.position as ClusterPosition
  const shipper = new Shipper(settings, chain, source, {
    position,
    needsCheckpoint: isOwed === true,
  })
  // A copy of the cluster looks like the next leader. So a leader refuses both until it knows that it was replaced.
  shipper.givesWay = false
  return shipper
}

function leads({ bucket, knockMs }: BucketSettings, journal: LeaderJournal): Promise<boolean> {
  return bucket.within(knockMs, () => journal.leads()).catch(() => false)
}
