/**
 * Lets a cluster's leader upload from its journal, which is the replication log. A position names an entry by its log
 * sequence number (`lsn`) and epoch. A link is one upload, and a gap is a range of writes that no link has, so that
 * only a snapshot can supply them.
 */
import type { EpochNames, JournalPlace, LeaderJournal } from '@goethe/core/internal/level'
import type { Link } from '../format/link.js'
import type { BucketSettings } from '../options.js'
import type { Shipped, Snapshot, Source } from '../writing/source.js'
import { isOfLog, logIdIn, snapshotOfLog } from './log-entries.js'
import { type ClusterPosition, positionOf } from './positions.js'

/** The committed entries of a leader, as the source from which the bucket's writer ships (uploads) them. */
export class JournalSource implements Source<ClusterPosition> {
  /** The position of the last snapshot that was to close a gap. */
  renewedAt: ClusterPosition | undefined
  readonly #journal: LeaderJournal
  readonly #names: EpochNames
  readonly #settings: BucketSettings

  constructor(settings: BucketSettings, journal: LeaderJournal, names: EpochNames) {
    this.#settings = settings
    this.#journal = journal
    this.#names = names
  }

  logId(): Promise<string | undefined> {
    return logIdIn(this.#journal)
  }

  async end(): Promise<ClusterPosition> {
    await this.nameEpoch()
    return this.positionOf(this.#journal.applied())
  }

  /**
   * Stores a random name for the current epoch, which tells it from the same epoch in a copy of the cluster. It gives
   * up soon, because a write waits for ever without enough followers. A store without a log stays empty.
   */
  async nameEpoch(): Promise<void> {
    if (this.#names.hasOwn || (await this.logId()) === undefined) return
    // `knockMs` serves only as a short timeout here.
    const { bucket, knockMs } = this.#settings
    await bucket
      .within(knockMs, () => this.#names.nameOwn())
      .catch((error: unknown) => {
        // Entries were applied while the name was still on its way, and no link may have them without it.
        if (this.#names.isOvertaken) throw error
      })
  }

  positionOf(place: JournalPlace): ClusterPosition {
    return positionOf(this.#journal, this.#names.all, place)
  }

  /**
   * Returns the position for an empty link, if the entries since the last link have nothing to upload. Its `sameAs` is
   * the earlier position with the same content. The next leader continues at the last link, so only a link lets the
   * members drop entries.
   */
  withoutChanges(position: ClusterPosition, link: Link): ClusterPosition | undefined {
    const last = link.position as ClusterPosition
    return position.lsn > last.lsn ? { ...position, sameAs: last.sameAs ?? last } : undefined
  }

  /** Resolves with the position behind the last entry that it has read, or with undefined if the entries are gone. */
  async read(
    ...[after, through, bytesMax, take]: Parameters<Source<ClusterPosition>['read']>
  ): Promise<ClusterPosition | undefined> {
    if (after.lsn >= through.lsn) return through
    const last = await this.#journal.read(after.lsn, through.lsn, bytesMax, (operations) =>
      take(operations.filter(({ key }) => isOfLog(key))),
    )
    return last && (last.lsn === through.lsn ? through : this.positionOf(last))
  }

  /** With `renewed`, the snapshot is to close a gap, so the journal keeps the later entries for the next link. */
  async snapshot(renewed?: Shipped): Promise<Snapshot<ClusterPosition>> {
    const journal = this.#journal
    await this.nameEpoch()
    const snapshot = await snapshotOfLog(journal)
    const position = this.positionOf(snapshot.place)
    if (renewed !== undefined) {
      this.renewedAt = position
      // Otherwise a busy cluster could outrun each checkpoint.
      journal.keepAfter(position.lsn)
    }
    return { position, ...snapshot }
  }

  /** Tells all members that the bucket has the entries up to the link `reached`, so they need not keep those for it. */
  async advance(_: ClusterPosition, { reached }: Shipped): Promise<void> {
    this.#journal.keepAfter(undefined)
    this.#journal.shipped((reached!.link.position as ClusterPosition).lsn)
  }

  /** Lets the members drop all applied entries, although the bucket may lack them. */
  async release(): Promise<void> {
    this.#journal.keepAfter(undefined)
    this.#journal.shipped(this.#journal.applied().lsn)
  }

  bytesAfter({ lsn }: ClusterPosition): number {
    return this.#journal.bytesAfter(lsn)
  }

  bytes(): Promise<number> {
    return this.#journal.bytes()
  }
}
