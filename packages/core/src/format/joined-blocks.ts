import { Block } from './block.js'
import { ownAttributes } from './own-events.js'
import type { EventAttributes } from '../api/event-attributes.js'
import { LogEvent } from '../api/log-event.js'

/** An event without the view of its payload, which takes more memory than everything else. */
interface EventPlace extends Pick<LogEvent, 'id' | 'sequence' | 'attributes'> {
  readonly offset: number
  readonly length: number
}

const noBytes = new Uint8Array(0)
const bytesPerPlace = 100
const bytesPerAttributes = 250

/**
 * The bytes of many small blocks of a topic, one after the other. An object for each of them would
 * take several times as much memory.
 */
export class JoinedBlocks {
  readonly topic: string
  #bytes = noBytes
  /** Where each block ends. */
  readonly #ends: number[] = []
  #events = 0
  #lastId: bigint | undefined
  /** What `decoded` has found out about the first `#decodedBlocks` blocks. */
  readonly #places: EventPlace[] = []
  #decodedBlocks = 0
  #placesBytes = 0

  constructor(topic: string) {
    this.topic = topic
  }

  /** Number of blocks. */
  get length(): number {
    return this.#ends.length
  }

  get events(): number {
    return this.#events
  }

  get bytes(): number {
    return this.#ends.at(-1) ?? 0
  }

  /** Bytes of memory. */
  get capacity(): number {
    return this.#bytes.length + this.#placesBytes
  }

  /** The id of the last event; undefined if there is none. */
  get lastId(): bigint | undefined {
    return this.#lastId
  }

  /** Adds blocks, which come after all others. */
  add(...blocks: readonly Block[]): void {
    let at = this.bytes
    const end = blocks.reduce((sum, { bytes }) => sum + bytes.length, at)
    if (end > this.#bytes.length) {
      // Leaves some room, because an append follows most reads.
      const larger = new Uint8Array(Math.ceil(end * (at === 0 ? 1.125 : 1.5)))
      larger.set(this.#bytes)
      this.#bytes = larger
    }
    // Blocks that were handed out are views of these bytes, and only bytes behind them change.
    for (const { bytes, count } of blocks) {
      this.#bytes.set(bytes, at)
      at += bytes.length
      this.#ends.push(at)
      this.#events += count
    }
    this.#lastId = blocks.at(-1)?.lastId ?? this.#lastId
  }

  /** The events from an id on. Decodes each block only once, however often the events are read. */
  decoded(firstId: bigint): LogEvent[] {
    for (; this.#decodedBlocks < this.length; this.#decodedBlocks++) {
      for (const event of this.at(this.#decodedBlocks).events()) this.#note(event)
    }
    const { buffer } = this.#bytes.slice(0, this.bytes)
    const events: LogEvent[] = []
    for (const { id, sequence, offset, length, attributes } of this.#places) {
      if (events.length === 0 && id < firstId) continue
      const payload = new Uint8Array(buffer, offset, length)
      events.push(
        new LogEvent(id, sequence, this.topic, payload, attributes && ownAttributes(attributes)),
      )
    }
    return events
  }

  #note({ id, sequence, payload, attributes: own }: LogEvent): void {
    const before = this.#places.at(-1)?.attributes
    const attributes = own && before && isSame(own, before) ? before : own
    this.#places.push({
      id,
      sequence,
      offset: payload.byteOffset,
      length: payload.length,
      attributes,
    })
    this.#placesBytes += bytesPerPlace
    if (own !== undefined && attributes === own) this.#placesBytes += bytesPerAttributes + own.size
  }

  at(index: number): Block {
    const block = new Block(
      this.topic,
      this.#bytes.subarray(this.#ends[index - 1] ?? 0, this.#ends[index]),
    )
    block.isShared = true
    return block
  }

  /** The index of the first block that ends with this id or a higher one; `length` if there is none. */
  indexOf(id: bigint): number {
    let low = 0
    let high = this.length
    while (low < high) {
      const middle = (low + high) >>> 1
      if (this.at(middle).lastId < id) low = middle + 1
      else high = middle
    }
    return low
  }
}

function isSame(one: EventAttributes, other: EventAttributes): boolean {
  return (
    one.type === other.type &&
    one.metadataJson === other.metadataJson &&
    one.tags.length === other.tags.length &&
    one.tags.every((tag, at) => tag === other.tags[at])
  )
}
