/**
 * Finds the tombstones of deleted commits that slow down short reads of several topics. An iterator steps over each of
 * them until a compaction drops it, and a quiet LevelDB starts none. Reads report the range that they have crossed, so
 * this also finds what an earlier process has left, and costs nothing if no read meets the deleted commits.
 */
import { compareBytes } from '../../../store/keyspace.js'
import type { EmptyRange, RemovedEvents } from '../../../store/removed-events.js'
import type { CrossedCommits, Store } from '../../../store/store.js'
import type { StoreCompaction } from '../../../store/store-compaction.js'
import { passedCommitBytesMin, passedCommitsMin } from '../tuning.js'

export class PassedCommits {
  readonly #store: Store
  readonly #removed: RemovedEvents
  /** Many reads end at the head of the log, so only the one that has crossed the most ids counts. */
  #widest: CrossedCommits | undefined

  constructor(store: Store, removed: RemovedEvents) {
    this.#store = store
    this.#removed = removed
  }

  note(crossed: CrossedCommits): void {
    if (this.#widest === undefined || widthOf(crossed) > widthOf(this.#widest))
      this.#widest = crossed
  }

  /** Resolves with a range that is worth a compaction, if a read since the last call has crossed one. */
  async take(compaction: StoreCompaction): Promise<EmptyRange | undefined> {
    const crossed = this.#widest
    this.#widest = undefined
    if (crossed === undefined) return undefined
    const { commits } = this.#store.keyspaces
    // A compaction begins behind its first key.
    const range = {
      gte: commits.idKey(crossed.firstId > 0n ? crossed.firstId - 1n : 0n),
      lte: commits.idKey(crossed.lastId),
    }
    // LevelDB measures only its tables, which may lack the latest deletions.
    const latest = this.#removed.commits()
    if ((latest?.entries ?? 0) >= passedCommitsMin && overlap(latest!.range, range))
      return this.#removed.take(latest!).range
    const deletedBytes = (await compaction.sizeOf(range)) - crossed.bytes
    return deletedBytes >= passedCommitBytesMin ? range : undefined
  }
}

function widthOf({ firstId, lastId }: CrossedCommits): bigint {
  return lastId - firstId
}

function overlap(one: EmptyRange, other: EmptyRange): boolean {
  return compareBytes(one.gte, other.lte) <= 0 && compareBytes(other.gte, one.lte) <= 0
}
