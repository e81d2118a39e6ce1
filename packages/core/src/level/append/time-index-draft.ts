import type { RecordMemory } from '../../contract/format/record.js'
import { encodeTimeIndexEntry } from '../format/time-index-entry.js'
import type { StoreOperation } from '../store/store.js'
import type { TopicState } from '../state/topic-state.js'

interface IndexedBlock {
  readonly intervalStart: bigint
  readonly firstId: bigint
  readonly firstSequence: number
  readonly payloads: readonly Uint8Array[]
  readonly payloadBytes: number
}

/** The time index entries that one commit writes for one topic: the last one of each interval. */
export class TimeIndexDraft {
  readonly #state: TopicState
  #start = 0n
  #lastId = 0n
  #lastSequence = 0
  #bytes: number
  firstId = 0n

  /** `bytes`: payload bytes of the topic before this commit. */
  constructor(state: TopicState, bytes: number) {
    this.#state = state
    this.#bytes = bytes
  }

  get isEmpty(): boolean {
    return this.#lastSequence === 0
  }

  /** Takes the next block of the topic, which ends with `lastId`. */
  add(
    { intervalStart, firstId, firstSequence, payloads, payloadBytes }: IndexedBlock,
    lastId: bigint,
    operations: StoreOperation[],
  ): void {
    if (this.isEmpty) this.firstId = firstId
    else if (intervalStart !== this.#start) this.flush(operations)
    this.#start = intervalStart
    this.#lastSequence = firstSequence + payloads.length - 1
    this.#lastId = lastId
    this.#bytes += payloadBytes
  }

  flush(operations: StoreOperation[], memory?: RecordMemory): void {
    const entry = {
      lastId: this.#lastId,
      lastSequence: this.#lastSequence,
      bytes: this.#bytes,
    }
    const key = this.#state.indexKey(this.#start)
    operations.push({ type: 'put', key, value: encodeTimeIndexEntry(entry, memory) })
  }
}
