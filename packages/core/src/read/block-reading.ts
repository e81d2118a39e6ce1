/** Gets the blocks of some events: from the cache, and the others by one read of the store. */
import type { Block } from '../format/block.js'
import { BlockOutline } from '../format/block-outline.js'
import type { BlockName } from '../format/commit-record.js'
import type { BlockCache } from '../state/block-cache.js'
import { appendId } from '../store/keyspace.js'
import type { Store } from '../store/store.js'
import { blockAt } from '../store/stored-entry.js'

export interface Wanted {
  readonly id: bigint
  /** The block that should have the event, and its content if it could be read. */
  name: BlockName | undefined
  block: Block | undefined
  outline: BlockOutline | undefined
}

export class BlockReading {
  /** What the store has to read. Neighbours in the same block share a key. */
  readonly keys: Uint8Array[] = []
  /** The events of each key. */
  readonly #waiting: Wanted[][] = []
  readonly #cache: BlockCache
  readonly #changes: number

  constructor({ store, cache }: { store: Store; cache: BlockCache }, all: readonly Wanted[]) {
    this.#cache = cache
    this.#changes = cache.changes
    let last: BlockName | undefined
    let prefix: Uint8Array | undefined
    for (const wanted of all) {
      const { name } = wanted
      const cached = name && cache.get(name)
      // A merged block has the key of its last part. A read may learn of the merge before the cache does.
      wanted.block = cached !== undefined && cached.firstId <= wanted.id ? cached : undefined
      if (name === undefined || wanted.block !== undefined) continue
      if (name.topic !== last?.topic) prefix = store.keyspaces.events.topicPrefix(name.topic)
      if (name.lastId === last?.lastId) this.#waiting.at(-1)!.push(wanted)
      else {
        this.keys.push(appendId(prefix!, name.lastId))
        this.#waiting.push([wanted])
      }
      last = name
    }
  }

  /** Takes the values of `keys`. Events of a damaged or missing block get none. */
  take(values: readonly (Uint8Array | undefined)[]): void {
    this.#waiting.forEach((waiting, at) => {
      const value = values[at]
      const block = value && blockAt(waiting[0]!.name!.topic, this.keys[at]!, value)
      if (!(block instanceof Error)) for (const wanted of waiting) wanted.block = block
    })
  }

  /** Like `remember`, for blocks that the store has just lent. */
  rememberOutlines({ root }: Store, topicBytes: number): void {
    for (const waiting of this.#waiting) {
      const block = waiting[0]!.block!
      if (!this.#cache.wantsOutline(block, topicBytes)) continue
      const read = root.partsOf?.(block.bytes)
      const outline = read && BlockOutline.of(block, read)
      if (outline === undefined) this.#cache.note(block)
      else this.#cache.keepOutline(outline)
    }
  }

  /** Tells the cache of the blocks, unless one may have changed during the read. */
  remember(): void {
    if (this.#cache.changes !== this.#changes) return
    for (const waiting of this.#waiting) {
      const { block } = waiting[0]!
      if (block !== undefined) this.#cache.note(block)
    }
  }
}
