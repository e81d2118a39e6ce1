import { nameBytes } from '../../../contract/arguments/names.js'
import { encodeCommit, withoutBlocksOf } from '../../format/commit-record.js'
import { trailingId } from '../../store/keyspace.js'
import type { Store, StoreOperation } from '../../store/store.js'
import type { StoreEntry, StoreScan } from '../../store/store-scan.js'
import { decoded } from '../../store/stored-entry.js'
import { blocksOfCommit } from '../../store/commit-blocks.js'

/**
 * Returns the operations that remove these blocks of a topic from the `commits` entries; their last
 * ids ascend. They delete a commit without blocks, unless it is the last one, which holds the log's
 * last id.
 */
export async function withoutBlocks(
  store: Store,
  topic: string,
  lastIds: readonly bigint[],
  lastCommitId: bigint,
): Promise<StoreOperation[]> {
  const search = new CommitSearch(store)
  const name = nameBytes('topic', topic)
  const operations: StoreOperation[] = []
  try {
    for (let at = 0; at < lastIds.length;) {
      const found = await search.next(lastIds[at]!)
      if (found === undefined) break
      const [key, bytes] = found
      const gone = new Set<bigint>()
      for (; at < lastIds.length && lastIds[at]! <= trailingId(key); at++) gone.add(lastIds[at]!)
      const isGone = (lastId: bigint): boolean => gone.has(lastId)
      const edited = decoded(() => withoutBlocksOf(bytes, name, isGone))
      const left = edited instanceof Error ? await leftOfDamaged(store, found, isGone) : edited
      if (left === bytes) continue
      if (left !== undefined) operations.push({ type: 'put', key, value: left })
      else if (trailingId(key) !== lastCommitId) operations.push({ type: 'del', key })
      else operations.push({ type: 'put', key, value: encodeCommit([]) })
    }
  } finally {
    await search.close()
  }
  return operations
}

/** A damaged commit stays as it is until its last block goes. */
async function leftOfDamaged(
  store: Store,
  commit: StoreEntry,
  isGone: (lastId: bigint) => boolean,
): Promise<Uint8Array | undefined> {
  const names = await blocksOfCommit(store, commit)
  return names.every(({ lastId }) => isGone(lastId)) ? undefined : commit[1]
}

/** Bytes of commits to read at a time. */
const searchBytes = 4096

/** Finds the commits with certain blocks, whose ids ascend. Neighbours need no search of their own. */
class CommitSearch {
  readonly #store: Store
  #scan: StoreScan | undefined
  #entries: StoreEntry[] = []

  constructor(store: Store) {
    this.#store = store
  }

  /** The first commit at or after an id. */
  async next(id: bigint): Promise<StoreEntry | undefined> {
    if (!this.#skipTo(id) && this.#scan !== undefined) this.#entries = await this.#scan.next()
    if (!this.#skipTo(id)) {
      await this.close()
      const { commits } = this.#store.keyspaces
      const range = { gte: commits.idKey(id), lt: commits.range().lt! }
      this.#scan = this.#store.scan(range, { bytesAtATime: searchBytes })
      this.#entries = await this.#scan.next()
    }
    return this.#entries[0]
  }

  async close(): Promise<void> {
    await this.#scan?.close()
  }

  /** Drops the entries before an id; returns whether any is left. */
  #skipTo(id: bigint): boolean {
    const at = this.#entries.findIndex(([key]) => trailingId(key) >= id)
    this.#entries = at === -1 ? [] : this.#entries.slice(at)
    return at !== -1
  }
}
