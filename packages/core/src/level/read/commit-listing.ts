/** Lists the names of blocks in the order of the log, from the `commits` entries. */
import type { BlockName } from '../format/commit-record.js'
import { blocksOfCommit } from '../store/commit-blocks.js'
import { trailingId, within } from '../store/keyspace.js'
import type { StoreEntry, StoreScan } from '../store/store-scan.js'
import type { Store } from '../store/store.js'
import { ListingCheck } from './listing-check.js'
import { inReadOrder } from './range-order.js'

/** Bytes of `commits` entries that name several hundred blocks. */
const fewBytes = 16 * 1024

interface ListingOptions {
  /** The first id to list, or in reverse the last one. */
  readonly id: bigint
  readonly reverse: boolean
  /** A forward listing ends before this id. */
  readonly beforeId: bigint | undefined
  /** The last id of the log. If it is set, the listing asks the event index whether commits are missing. */
  readonly endId: bigint | undefined
  /** If true, the listing reads few entries at a time. */
  readonly mayEndSoon: boolean
}

export class CommitListing {
  readonly #store: Store
  readonly #scan: StoreScan
  readonly #options: ListingOptions
  readonly #check: ListingCheck | undefined

  private constructor(
    store: Store,
    scan: StoreScan,
    check: ListingCheck | undefined,
    options: ListingOptions,
  ) {
    this.#store = store
    this.#scan = scan
    this.#check = check
    this.#options = options
  }

  static async open(store: Store, options: ListingOptions): Promise<CommitListing> {
    const { id, reverse, beforeId, endId, mayEndSoon } = options
    const { commits } = store.keyspaces
    const { gte, lt } = within(commits.prefix)
    const from = commits.idKey(id)
    const check =
      endId === undefined
        ? undefined
        : new ListingCheck(store, reverse && id > endId ? endId : id, reverse)
    const size = mayEndSoon ? { bytesAtATime: fewBytes } : {}
    const scan = reverse
      ? await store.scanBack({ gte, lt }, from, size)
      : store.scan({ gte: from, lt: beforeId === undefined ? lt : commits.idKey(beforeId) }, size)
    return new CommitListing(store, scan, check, options)
  }

  /** Resolves with the blocks of the next commits, or with undefined at the end. */
  async next(): Promise<BlockName[] | undefined> {
    const entries = await this.#scan.next()
    const listed: BlockName[] = []
    for (const entry of entries) {
      const found = blocksOfCommit(this.#store, entry)
      const names = Array.isArray(found) ? found : await found
      for (const name of inReadOrder(names, this.#options.reverse)) listed.push(name)
    }
    await this.#check?.check(listed, this.#listedThrough(entries.at(-1)))
    return entries.length === 0 ? undefined : listed
  }

  close(): Promise<void> {
    return this.#scan.close()
  }

  /** The id that the listing has reached with this entry. Without an entry, it has reached its end. */
  #listedThrough(last: StoreEntry | undefined): bigint {
    if (last !== undefined) return trailingId(last[0])
    const { reverse, beforeId, endId } = this.#options
    return reverse ? 0n : beforeId === undefined ? endId! : beforeId - 1n
  }
}
