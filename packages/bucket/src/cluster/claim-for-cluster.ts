/** Begins the turn of a leader: it restores a cluster without a log, or finds where the bucket's copy ends. */
import { GoetheError } from '@goethe/core'
import type { LeaderJournal } from '@goethe/core/contract'
import { anotherLog } from '../directory/held-directory.js'
import type { Link } from '../format/link.js'
import { unusable } from '../objects/object-store.js'
import type { BucketSettings } from '../options.js'
import { ChainReader, type RestoreProgress, type Target } from '../reading/chain-reader.js'
import { firstLink } from '../reading/checkpoints.js'
import { lastLink } from '../reading/last-link.js'
import { locked } from '../writing/ask-writer.js'
import { claim } from '../writing/claim.js'
import { Shipper } from '../writing/shipper.js'
import { JournalSource } from './journal-source.js'
import {
  type ClusterPosition,
  continuedPosition,
  epochOfWriter,
  newToken,
  positionOf,
} from './positions.js'
import { RestoringCluster } from './restoring-cluster.js'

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

interface Restoring {
  onProgress(progress: RestoreProgress): void
  /** True if a running writer has answered an earlier attempt. */
  readonly wasRefused: boolean
}

/** The log stays closed until the claim, so a cluster never serves a copy of a log whose writer still runs. */
export async function restoreAndClaim(
  settings: BucketSettings,
  journal: LeaderJournal,
  { onProgress, wasRefused }: Restoring,
): Promise<Shipper<ClusterPosition>> {
  const { bucket } = settings
  const target = new RestoringCluster(journal, settings.objectBytes)
  const first = await firstLink(bucket)
  if (first === undefined && !(await journal.isEmpty()))
    throw unusable(bucket.url, 'it has no log, but the cluster has begun to restore one')
  const marked = await target.load()
  if (marked !== undefined && marked.link.chain !== first?.chain) throw anotherLog(bucket.url)
  const reader = new ChainReader(bucket, target, { reached: marked, onProgress })
  if (first !== undefined) {
    await reader.checkReached()
    await reader.catchUp()
  }
  await target.settle()
  if (first?.log !== undefined && (await new JournalSource(journal).logId()) === undefined)
    throw unusable(bucket.url, 'it has no complete copy of a log yet')
  const last = reader.reached?.link
  // Otherwise a cluster with a wrong setting would wait for the first silence of that writer, and then fence it.
  if (
    wasRefused &&
    !settings.takeOver &&
    last &&
    last.kind !== 'released' &&
    epochOfWriter(journal, last) === undefined
  )
    throw locked(bucket, 'stop it, and then start the members of this cluster again')
  const shipper = await claimAt(settings, journal, reader, () => {
    const { reached } = reader
    const position = positionOf(journal, journal.applied())
    return reached && reached.link.gap > reached.gap ? { ...position, isOwed: true } : position
  })
  await target.finish().catch(async (error: unknown) => {
    await shipper.abandon()
    throw error
  })
  return shipper
}

/** Changes nothing in the cluster, and nothing in a bucket whose history the cluster does not continue. */
export async function continueAndClaim(
  settings: BucketSettings,
  journal: LeaderJournal,
): Promise<Shipper<ClusterPosition>> {
  const { bucket } = settings
  const logId = await new JournalSource(journal).logId()
  const check = (link: Link): ClusterPosition => {
    if (link.log !== undefined && link.log !== logId) throw anotherLog(bucket.url)
    return continuedPosition(journal, link, bucket.url)
  }
  const moved = (): Promise<never> =>
    Promise.reject(
      new GoetheError('GOETHE_FENCED', `Another writer has changed the bucket ${bucket.url}`),
    )
  const target: Target = { adopts: (link) => Boolean(check(link)), apply: moved, replace: moved }
  const link = (await firstLink(bucket)) && (await lastLink(bucket))
  const reached = link && { link, gap: check(link).isOwed ? 0 : link.gap }
  const reader = new ChainReader(bucket, target, { reached })
  return claimAt(settings, journal, reader, () =>
    reader.reached === undefined
      ? { ...positionOf(journal, journal.applied()), isOwed: true }
      : check(reader.reached.link),
  )
}

/** `current` returns how far the chain, as the reader has it now, has the entries of the journal. */
async function claimAt(
  settings: BucketSettings,
  journal: LeaderJournal,
  reader: ChainReader,
  current: () => ClusterPosition,
): Promise<Shipper<ClusterPosition>> {
  const source = new JournalSource(journal)
  const chain = await claim(settings, reader, {
    token: newToken(journal),
    logId: await source.logId(),
    needsCheckpoint: () => current().isOwed === true,
    isHeir: (link) => (epochOfWriter(journal, link) ?? Infinity) <= journal.epoch,
    positionOf({ kind, opensGap }, last) {
      if (kind === 'claim') return current()
      return opensGap ? { ...source.renewedAt, isOwed: true } : last!.position
    },
  })
  const { isOwed, ...position } = chain.reached!.link.position as ClusterPosition
  const shipper = new Shipper(settings, chain, source, {
    position,
    needsCheckpoint: isOwed === true,
  })
  shipper.givesWay = false
  // A copy of the cluster has the same id, so only the other members can tell it from the next leader.
  shipper.isSuccessor = async ({ from = '' }) =>
    epochOfWriter(journal, { writer: from }) !== undefined &&
    !(await settings.bucket.within(settings.knockMs, () => journal.leads()).catch(() => false))
  return shipper
}
