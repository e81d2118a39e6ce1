import { type LeaderJournal, logIdOfEntry, restoreMarkKey } from '@goethe/core/contract'
import { textOfKey } from '../format/changes.js'
import type { Shipped, Snapshot, Source } from '../writing/source.js'
import { type ClusterPosition, positionOf } from './positions.js'

/** The committed entries of a leader, as the source of a shipper. */
export class JournalSource implements Source<ClusterPosition> {
  /** The position of the last snapshot that was to close a gap. */
  renewedAt: ClusterPosition | undefined
  readonly #journal: LeaderJournal

  constructor(journal: LeaderJournal) {
    this.#journal = journal
  }

  async logId(): Promise<string | undefined> {
    const value = await this.#journal.get(Buffer.from('!meta!log'))
    return value && logIdOfEntry(value)
  }

  async end(): Promise<ClusterPosition> {
    return positionOf(this.#journal, this.#journal.applied())
  }

  async read(
    ...[after, through, bytesMax, take]: Parameters<Source<ClusterPosition>['read']>
  ): Promise<ClusterPosition | undefined> {
    if (after.lsn >= through.lsn) return through
    const last = await this.#journal.read(after.lsn, through.lsn, bytesMax, (operations) =>
      take(operations.filter(({ key }) => isShipped(key))),
    )
    return last && (last.lsn === through.lsn ? through : positionOf(this.#journal, last))
  }

  async snapshot(renewed?: Shipped): Promise<Snapshot<ClusterPosition>> {
    const journal = this.#journal
    const snapshot = await journal.snapshot()
    const position = positionOf(journal, snapshot.place)
    if (renewed !== undefined) {
      this.renewedAt = position
      // Otherwise a busy cluster could outrun each checkpoint.
      journal.keepAfter(position.lsn)
    }
    async function* entries(): ReturnType<Snapshot<ClusterPosition>['entries']> {
      for await (const some of snapshot.entries()) yield some.filter(([key]) => isShipped(key))
    }
    return { position, entries, close: () => snapshot.close() }
  }

  /** The next leader continues at the last link, which may be before entries that had nothing to ship. */
  async hold(_: ClusterPosition, { reached }: Shipped): Promise<void> {
    this.#journal.keepAfter(undefined)
    this.#journal.shipped((reached!.link.position as ClusterPosition).lsn)
  }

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

function isShipped(key: Uint8Array): boolean {
  return key.length !== restoreMarkKey.length || textOfKey(key) !== restoreMarkKey
}
