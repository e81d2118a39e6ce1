import { encodeIndexEntry } from '../format/index-entry.js'
import { namedEventsMax } from '../limits.js'
import { appendId } from '../store/keyspace.js'
import type { StoreOperation } from '../store/store.js'
import type { TopicState } from '../state/topic-state.js'

const noBlocks = new Uint8Array(0)

/** The index entries that one commit writes for one topic: the last one of each interval. */
export class IndexDraft {
  readonly #state: TopicState
  #start = -1n
  #lastId: bigint
  #earlierBlocks: Uint8Array | undefined
  #lastSequence = 0
  #bytes: number
  firstId = 0n

  /** `bytes`: payload bytes of the topic before this commit. */
  constructor(state: TopicState, bytes: number) {
    this.#state = state
    this.#bytes = bytes
    this.#lastId = state.lastId
    this.#earlierBlocks = state.earlierBlocks
  }

  add(
    start: bigint,
    lastId: bigint,
    firstSequence: number,
    payloads: readonly Uint8Array[],
    operations: StoreOperation[],
  ): void {
    if (this.#start === -1n) this.firstId = lastId - BigInt(payloads.length - 1)
    else if (start !== this.#start) this.flush(operations)
    this.#start = start
    this.#lastSequence = firstSequence + payloads.length - 1
    const isNamed = this.#lastId > 0n && this.#lastSequence <= namedEventsMax
    this.#earlierBlocks = isNamed
      ? appendId(this.#earlierBlocks ?? noBlocks, this.#lastId)
      : undefined
    this.#lastId = lastId
    for (const payload of payloads) this.#bytes += payload.length
  }

  flush(operations: StoreOperation[]): void {
    const entry = {
      lastId: this.#lastId,
      lastSequence: this.#lastSequence,
      bytes: this.#bytes,
      earlierBlocks: this.#earlierBlocks,
    }
    const key = this.#state.indexKey(this.#start)
    operations.push({ type: 'put', key, value: encodeIndexEntry(entry) })
  }
}
