/** Gets the packs for a scan in the order of the log. The store uncompresses the next one meanwhile. */
import type { Block } from '../format/block.js'
import type { IdSpan } from '../format/pack.js'
import { blocksOfPack, packedThroughId, spanKey, spansFrom } from '../store/pack-entries.js'
import type { Store } from '../store/store.js'

const spansAtATime = 64

export class PackFetches {
  readonly #store: Store
  #spans: IdSpan[] = []
  /** Where the search for further packs begins; undefined if there are none. */
  #searchId: bigint | undefined
  #ahead: Promise<Block[] | undefined> | undefined

  constructor(store: Store, firstId: bigint) {
    this.#store = store
    this.#searchId = firstId
  }

  /** The span of the first pack that was not taken. */
  async next(): Promise<IdSpan | undefined> {
    const id = this.#searchId
    if (this.#spans.length > 0 || id === undefined) return this.#spans[0]
    // Most reads begin near the end of the log, and need no search.
    if (id < (await packedThroughId(this.#store)))
      this.#spans = await spansFrom(this.#store, 'pack:', id, spansAtATime)
    this.#searchId = this.#spans.length < spansAtATime ? undefined : this.#spans.at(-1)!.lastId + 1n
    return this.#spans[0]
  }

  /** Takes the pack that `next` has found. Resolves with undefined if it is gone or damaged. */
  take(): Promise<Block[] | undefined> {
    const span = this.#spans.shift()!
    const taken = this.#ahead ?? this.#fetch(span)
    this.#ahead = this.#spans[0] && this.#fetch(this.#spans[0])
    // The reader may stop before it takes this fetch.
    this.#ahead?.catch(() => undefined)
    return taken
  }

  /** Resolves when no fetch runs ahead any more. */
  async settled(): Promise<void> {
    await this.#ahead?.catch(() => undefined)
  }

  async #fetch(span: IdSpan): Promise<Block[] | undefined> {
    const value = await this.#store.get(spanKey(this.#store, 'pack:', span))
    const blocks = value && (await blocksOfPack(this.#store, span, value))
    return blocks instanceof Error ? undefined : blocks
  }
}
