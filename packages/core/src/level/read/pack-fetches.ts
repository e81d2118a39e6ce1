/**
 * Gets the packs for a scan in the order of the log. A pack is a compressed copy of the blocks of many consecutive
 * commits, and its span is the range of their ids. The store uncompresses the next ones meanwhile.
 */
import type { Block } from '../../contract/format/block.js'
import { type IdSpan, decodePack } from '../format/pack.js'
import { contentOfPack, packedThroughId, spanKey, spansFrom } from '../store/pack-entries.js'
import type { Store } from '../store/store.js'
import { decoded } from '../store/stored-entry.js'

const spansAtATime = 64

/** Each pack takes two trips through the thread pool, and the second one needs a turn of the event loop. */
const aheadMax = 3

export class PackFetches {
  readonly #store: Store
  #spans: IdSpan[] = []
  /** Where the search for further packs begins; undefined if there are none. */
  #searchId: bigint | undefined
  /** The contents of the first spans. They are decoded only when they are taken, to spare the garbage collector. */
  readonly #ahead: Promise<Uint8Array | undefined>[] = []
  #taken = 0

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
  async take(): Promise<Block[] | undefined> {
    const span = this.#spans.shift()!
    const taken = this.#ahead.shift() ?? this.#fetch(span)
    const wanted = Math.min(++this.#taken, aheadMax, this.#spans.length)
    while (this.#ahead.length < wanted) {
      const fetch = this.#fetch(this.#spans[this.#ahead.length]!)
      // The reader may stop before it takes this fetch.
      fetch.catch(() => undefined)
      this.#ahead.push(fetch)
    }
    const content = await taken
    const blocks = content && decoded(() => decodePack(span, content))
    return blocks instanceof Error ? undefined : blocks
  }

  /** Resolves when no fetch runs ahead any more. */
  async settled(): Promise<void> {
    await Promise.allSettled(this.#ahead)
  }

  async #fetch(span: IdSpan): Promise<Uint8Array | undefined> {
    const value = await this.#store.get(spanKey(this.#store, 'pack:', span))
    const content = value && (await contentOfPack(this.#store, value))
    return content instanceof Error ? undefined : content
  }
}
