/**
 * Each entry of the `commits` sublevel lists the blocks that one write has stored, of any topics, and has their last id
 * as its key. A trim that deletes blocks must take them out of these lists.
 */
import { encodeCommit, withoutBlocksOf } from '../../../format/commit-record.js'
import { trailingId } from '../../../store/keyspace.js'
import type { Store, StoreOperation } from '../../../store/store.js'
import type { StoreEntry, StoreScan } from '../../../store/store-scan.js'
import { decoded } from '../../../store/stored-entry.js'
import { blocksOfCommit } from '../../../store/commit-blocks.js'
import type { CommitKeys } from './commit-keys.js'

/**
 * Returns the operations that remove blocks from the `commits` entries. The last id of a block is unique in the log. They
 * delete a commit without blocks, unless it is the last one, which holds the log's last id.
 */
export async function withoutBlocks(
  store: Store,
  hints: CommitKeys,
  blockIds: readonly bigint[],
  lastCommitId: bigint,
): Promise<StoreOperation[]> {
  const lastIds = blockIds.toSorted((one, other) => (one < other ? -1 : 1))
  const guesses = await guessedCommits(store, hints, lastIds)
  const search = new CommitSearch(store)
  const operations: StoreOperation[] = []
  try {
    for (let at = 0; at < lastIds.length;) {
      const guess = guesses[at]
      let edit = guess && editOf(guess, lastIds, at)
      // A guess is right if that commit lists the block.
      if (edit?.hasFirst !== true) {
        const found = await search.next(lastIds[at]!)
        if (found === undefined) break
        edit = editOf(found, lastIds, at)
      }
      const { entry, gone } = edit
      const [key, bytes] = entry
      const id = trailingId(key)
      at += gone.length
      const left = edit.left instanceof Error ? await leftOfDamaged(store, entry, gone) : edit.left
      if (left === bytes) continue
      if (left === undefined) hints.delete(id)
      else hints.add(id)
      if (left !== undefined) operations.push({ type: 'put', key, value: left })
      else if (id !== lastCommitId) operations.push({ type: 'del', key })
      else operations.push({ type: 'put', key, value: encodeCommit([]) })
    }
  } finally {
    await search.close()
  }
  return operations
}

interface CommitEdit {
  readonly entry: StoreEntry
  /** The blocks to remove that end before the commit does. */
  readonly gone: readonly bigint[]
  /** True if the commit lists the first of them. */
  readonly hasFirst: boolean
  /** The commit's value without those blocks. Undefined if none is left, and an error if the commit is damaged. */
  readonly left: Uint8Array | Error | undefined
}

function editOf(entry: StoreEntry, lastIds: readonly bigint[], from: number): CommitEdit {
  const commitId = trailingId(entry[0])
  let end = from
  while (end < lastIds.length && lastIds[end]! <= commitId) end++
  const gone = lastIds.slice(from, end)
  const unseen = new Set(gone)
  const left = decoded(() => withoutBlocksOf(entry[1], (lastId) => unseen.delete(lastId)))
  return { entry, gone, hasFirst: !unseen.has(gone[0]!) && !(left instanceof Error), left }
}

/** For each block, the commit that probably lists it. One read fetches all. */
async function guessedCommits(
  store: Store,
  hints: CommitKeys,
  lastIds: readonly bigint[],
): Promise<(StoreEntry | undefined)[]> {
  const guesses = lastIds.map((id) => hints.guess(id))
  const ids = [...new Set(guesses)].filter((id) => id !== undefined)
  const keys = ids.map((id) => store.keyspaces.commits.idKey(id))
  const entries = new Map<bigint | undefined, StoreEntry>()
  for (const [at, value] of (await store.getMany(keys)).entries()) {
    if (value === undefined) hints.delete(ids[at]!)
    else entries.set(ids[at], [keys[at]!, value])
  }
  // A guess serves only the first block before it, so that a wrong one is decoded once.
  return guesses.map((id, at) => (id === guesses[at - 1] ? undefined : entries.get(id)))
}

/** A damaged commit stays as it is until its last block goes. */
async function leftOfDamaged(
  store: Store,
  commit: StoreEntry,
  gone: readonly bigint[],
): Promise<Uint8Array | undefined> {
  const names = await blocksOfCommit(store, commit)
  return names.every(({ lastId }) => gone.includes(lastId)) ? undefined : commit[1]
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
