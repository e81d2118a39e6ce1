import { type TopicRecord, nothingTrimmed } from '../../contract/format/topic-record.js'

/** What a read or an append needs of a topic. */
export interface TopicFacts {
  readonly topic: string
  record: TopicRecord | undefined
  lastId: bigint
  lastSequence: number
  bytes: number
}

/** A row has two ids and two numbers, of 8 bytes each. */
const rowWords = 4
const firstRows = 256

/**
 * A second cache behind that of the topics' states. It keeps the facts of evicted topics as rows of a typed array, in a
 * third of the space. They save the next use of a topic a search and two reads. It takes only topics without retention
 * that have lost nothing, as those of most entities are.
 */
export class RestingTopics {
  readonly #max: number
  /** Where the row of each topic begins. */
  readonly #rows = new Map<string, number>()
  readonly #freeRows: number[] = []
  /** Two views of the same rows. */
  #ids = new BigUint64Array(0)
  #numbers = new Float64Array(0)

  constructor(max: number) {
    this.#max = max
  }

  /** The topic must not have a row. */
  add({ topic, record, lastId, lastSequence, bytes }: TopicFacts): void {
    if (record?.retention !== null || record.trimmed !== nothingTrimmed) return
    if (this.#rows.size >= this.#max) this.#dropOldest()
    const at = this.#freeRows.pop() ?? this.#newRow()
    this.#rows.set(topic, at)
    this.#ids[at] = record.createdId
    this.#ids[at + 1] = lastId
    this.#numbers[at + 2] = lastSequence
    this.#numbers[at + 3] = bytes
  }

  /** Moves the facts of a topic into its new state. Returns false if it has none. */
  moveInto(state: TopicFacts): boolean {
    const at = this.#rows.get(state.topic)
    if (at === undefined) return false
    state.record = { createdId: this.#ids[at]!, trimmed: nothingTrimmed, retention: null }
    state.lastId = this.#ids[at + 1]!
    state.lastSequence = this.#numbers[at + 2]!
    state.bytes = this.#numbers[at + 3]!
    this.delete(state.topic)
    return true
  }

  delete(topic: string): void {
    const at = this.#rows.get(topic)
    if (at === undefined) return
    this.#rows.delete(topic)
    this.#freeRows.push(at)
  }

  /** Drops many at once, because each walk through a map first passes what was deleted before. */
  #dropOldest(): void {
    let left = Math.ceil(this.#max / 256)
    for (const topic of this.#rows.keys()) {
      this.delete(topic)
      if (--left === 0) return
    }
  }

  #newRow(): number {
    const at = this.#rows.size * rowWords
    if (at < this.#ids.length) return at
    const larger = new BigUint64Array(Math.max(2 * at, firstRows * rowWords))
    larger.set(this.#ids)
    this.#ids = larger
    this.#numbers = new Float64Array(larger.buffer)
    return at
  }
}
