/**
 * Remembers the last event that a scan has read in each topic, so that it notices gaps. A Map of many names would take
 * a tenth of a replay's time, so this hash table with open addressing knows a topic only by a hash of 64 bits. Its
 * seeds are random, so that no two names always collide.
 */
import type { Block } from '../../contract/format/block.js'
import type { TopicPlace } from './topic-scan.js'

/** A slot has three fields of 8 bytes: the hash, the sequence (0 if the slot is free), and the id. */
const fields = 3
const slotsMin = 16

export class TopicPlaces {
  readonly #lowSeed = (Math.random() * 2 ** 32) | 0
  readonly #highSeed = (Math.random() * 2 ** 32) | 0
  #hashes!: Int32Array
  #sequences!: Float64Array
  #ids!: BigUint64Array
  #slots = 0
  size = 0

  constructor() {
    this.clear()
  }

  clear(): void {
    this.#allocate(slotsMin)
    this.size = 0
  }

  /**
   * Records a block as read. If it does not continue its topic's sequences, returns the event that was read before it.
   */
  pass(
    block: Pick<Block, 'topic' | 'firstSequence' | 'lastSequence' | 'lastId'>,
  ): TopicPlace | undefined {
    const { topic } = block
    let low = this.#lowSeed
    let high = this.#highSeed
    for (let index = 0; index < topic.length; index++) {
      const code = topic.charCodeAt(index)
      low = Math.imul(low ^ code, 0x85ebca6b)
      low ^= low >>> 15
      high = Math.imul(high ^ code, 0xc2b2ae35)
      high ^= high >>> 13
    }
    const at = this.#claim(low, high)
    const sequence = this.#sequences[at + 1]!
    const follows = sequence === 0 || sequence + 1 === block.firstSequence
    const before = follows ? undefined : { id: this.#ids[at + 2]!, sequence }
    this.#sequences[at + 1] = block.lastSequence
    this.#ids[at + 2] = block.lastId
    if (sequence === 0 && 2 * ++this.size > this.#slots) this.#grow()
    return before
  }

  /** Returns the first field of the slot with this hash, which may have been free. */
  #claim(low: number, high: number): number {
    const hashes = this.#hashes
    for (let slot = low >>> 2; ; slot++) {
      const at = fields * (slot & (this.#slots - 1))
      if (this.#sequences[at + 1] === 0) {
        hashes[2 * at] = low
        hashes[2 * at + 1] = high
      }
      if (hashes[2 * at] === low && hashes[2 * at + 1] === high) return at
    }
  }

  #grow(): void {
    const [hashes, sequences, ids] = [this.#hashes, this.#sequences, this.#ids]
    this.#allocate(4 * this.#slots)
    for (let from = 0; from < sequences.length; from += fields) {
      if (sequences[from + 1] === 0) continue
      const to = this.#claim(hashes[2 * from]!, hashes[2 * from + 1]!)
      this.#sequences[to + 1] = sequences[from + 1]!
      this.#ids[to + 2] = ids[from + 2]!
    }
  }

  #allocate(slots: number): void {
    const buffer = new ArrayBuffer(8 * fields * slots)
    this.#slots = slots
    this.#hashes = new Int32Array(buffer)
    this.#sequences = new Float64Array(buffer)
    this.#ids = new BigUint64Array(buffer)
  }
}
