/**
 * Remembers which merged block holds an event, so that a query can read that block by its key. A block may have
 * gone since, but an event never changes its topic.
 */
import type { ByteCache } from '../byte-cache.js'
import type { BlockName } from '../format/commit-record.js'
import { knownCommitsMax } from '../limits.js'
import { type CommitBlock, holderOf } from '../store/commit-blocks.js'

const bytesPerCommit = 500
const bytesPerName = 300

interface KnownCommit {
  readonly firstId: bigint
  readonly lastId: bigint
  /** Under this key, the cache may have its `Holders`. */
  readonly key: string
}

/** The blocks of one topic do not overlap, so their last ids are enough. */
type Holders = { topic: string; lastIds: BigUint64Array } | { blocks: readonly CommitBlock[] }

export class BlockHolders {
  readonly #cache: ByteCache
  /** In the order of the log. */
  #commits: KnownCommit[] = []

  constructor(cache: ByteCache) {
    this.#cache = cache
  }

  /** Returns undefined if the holder is not known. */
  find(id: bigint): BlockName | undefined {
    const commit = this.#commits[this.#indexOf(id)]
    if (commit === undefined || id < commit.firstId) return undefined
    const holders = this.#cache.get(commit.key) as Holders | undefined
    if (holders === undefined) return undefined
    if ('blocks' in holders) return holderOf(id, holders.blocks)
    const { topic, lastIds } = holders
    return { topic, lastId: lastIds[firstWhere(lastIds.length, (at) => lastIds[at]! >= id)]! }
  }

  /** Takes note of the blocks of a commit, if it has merged ones. */
  note(blocks: readonly CommitBlock[]): void {
    if (!blocks.some((one) => one.merged) || blocks.some((one) => one.hasUnknownIds)) return
    const { topic, lastId } = blocks.at(-1)!
    const firstId = blocks
      .map((block) => block.merged?.firstId ?? block.lastId)
      .reduce((one, other) => (one < other ? one : other))
    const key = `holders:${lastId}`
    if (this.#commits.length >= knownCommitsMax) this.#commits = []
    const from = this.#indexOf(firstId)
    this.#commits.splice(from, this.#indexOf(lastId + 1n) - from, { firstId, lastId, key })
    if (blocks.every((block) => block.topic === topic)) {
      const lastIds = new BigUint64Array(blocks.map((block) => block.lastId))
      this.#cache.set(key, { topic, lastIds }, bytesPerCommit + lastIds.byteLength)
    } else {
      const idBytes = blocks.reduce((sum, { merged }) => sum + (merged?.ids.length ?? 0), 0)
      this.#cache.set(key, { blocks }, bytesPerCommit + blocks.length * bytesPerName + idBytes)
    }
  }

  #indexOf(id: bigint): number {
    return firstWhere(this.#commits.length, (at) => this.#commits[at]!.lastId >= id)
  }
}

/** The first index from which a condition holds; `length` if there is none. */
function firstWhere(length: number, holds: (index: number) => boolean): number {
  let low = 0
  let high = length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (holds(middle)) high = middle
    else low = middle + 1
  }
  return low
}
