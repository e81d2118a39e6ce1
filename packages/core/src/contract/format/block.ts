/**
 * A block holds consecutive events of one topic under one key: those that one append or group commit
 * stored, or those of many small blocks that were merged. Its bytes are this protobuf message, always
 * with the fields in this order, so that servers can send them unchanged to clients in any language:
 *
 *     message EventBlock {
 *       fixed64 first_id = 1;        // id of the first event; event i has first_id + i
 *       fixed64 first_sequence = 2;  // sequence of the first event; event i has first_sequence + i
 *       fixed32 count = 3;
 *       fixed32 checksum = 4;        // CRC-32 of all bytes but this field's (tag and value)
 *       repeated uint64 id_gaps = 7; // only in merged blocks; see merged-ids.ts
 *       BlockAttributes attributes = 6;  // missing if no event has any; see block-attributes.ts
 *       repeated bytes payloads = 5;
 *     }
 *
 * docs/internals/storage.md shows a block byte by byte.
 */
import { BlockAttributes, attributesOfOne } from './block-attributes.js'
import { BlockError } from './block-error.js'
import { crc32Of, crc32WithStart } from './crc32.js'
import { knownCrc32 } from './known-crc32.js'
import type { EventAttributes } from '../api/event-attributes.js'
import { LogEvent } from '../api/log-event.js'
import { decodeIds } from './merged-ids.js'
import {
  putUint32LittleEndian,
  putUint64LittleEndian,
  uint32LittleEndian,
  uint64LittleEndian,
} from './fixed-integers.js'
import { damageOfValue } from './value-damage.js'

// A protobuf tag is the number of its field times 8, plus its wire type.
const firstIdTag = 0x09
const firstSequenceTag = 0x11
const countTag = 0x1d
const checksumTag = 0x25
export const payloadTag = 0x2a
export const attributesTag = 0x32
export const idsTag = 0x3a

const firstIdAt = 1
const firstSequenceAt = 10
const countAt = 19
const checksumFieldAt = 23
const checksumAt = 24

/** The byte offsets of the header's values. */
export const blockOffsets = { firstIdAt, firstSequenceAt, countAt, checksumAt } as const

/** Bytes of a block before its attributes and payloads. */
export const blockHeaderBytes = 28

/** Bytes that a payload takes up in a block: tag, length, payload. */
export function payloadBytesInBlock(payloadBytes: number): number {
  return 1 + varintBytes(payloadBytes) + payloadBytes
}

function varintBytes(value: number): number {
  if (value < 0x80) return 1
  if (value < 0x4000) return 2
  if (value < 0x200000) return 3
  if (value < 0x10000000) return 4
  return 5
}

/**
 * Encodes a block; `sizeBytes` is the size of the header plus `payloadBytesInBlock` of each
 * payload. `attributes` are the bytes of `encodeAttributes`; undefined for events without. `ids` are
 * those of `encodeIds`, for a merged block. `checksumOf` must give the result of `checksumOfBlock`.
 */
export function encodeBlock(
  firstId: bigint,
  firstSequence: number,
  payloads: readonly Uint8Array[],
  sizeBytes: number,
  attributes?: Uint8Array,
  ids?: Uint8Array,
  memory?: { take(length: number): Uint8Array },
  checksumOf: (bytes: Uint8Array) => number = checksumOfBlock,
): Uint8Array {
  const idBytes = ids === undefined ? 0 : payloadBytesInBlock(ids.length)
  const attributeBytes = attributes === undefined ? 0 : payloadBytesInBlock(attributes.length)
  const length = sizeBytes + idBytes + attributeBytes
  const bytes = memory?.take(length) ?? new Uint8Array(length)
  putBlockHeader(bytes, firstId, firstSequence, payloads.length)
  let at = blockHeaderBytes
  if (ids !== undefined) at = putField(bytes, at, idsTag, ids)
  if (attributes !== undefined) at = putField(bytes, at, attributesTag, attributes)
  for (const payload of payloads) at = putField(bytes, at, payloadTag, payload)
  putUint32LittleEndian(bytes, checksumAt, checksumOf(bytes))
  return bytes
}

/** Writes all of a header but the value of its checksum. */
export function putBlockHeader(
  bytes: Uint8Array,
  firstId: bigint,
  firstSequence: number,
  count: number,
): void {
  bytes[0] = firstIdTag
  putUint64LittleEndian(bytes, firstIdAt, firstId)
  bytes[firstSequenceAt - 1] = firstSequenceTag
  putUint32LittleEndian(bytes, firstSequenceAt, firstSequence)
  putUint32LittleEndian(bytes, firstSequenceAt + 4, firstSequence / 2 ** 32)
  bytes[countAt - 1] = countTag
  putUint32LittleEndian(bytes, countAt, count)
  bytes[checksumFieldAt] = checksumTag
}

/** Writes a field of bytes, and returns the offset after it. */
function putField(bytes: Uint8Array, begin: number, tag: number, value: Uint8Array): number {
  let at = begin
  bytes[at++] = tag
  let { length } = value
  while (length >= 0x80) {
    bytes[at++] = (length & 0x7f) | 0x80
    length >>>= 7
  }
  bytes[at++] = length
  bytes.set(value, at)
  return at + value.length
}

/** Computes the checksum for a block's header. `end` is the offset at which the block ends. */
export function checksumOfBlock(bytes: Uint8Array, end = bytes.length): number {
  const header = crc32Of(bytes, 0, checksumFieldAt)
  return crc32Of(bytes, blockHeaderBytes, end, header)
}

/**
 * Returns the CRC-32 of a whole block if it is intact. Takes it from the checksum inside, so that
 * the log and a store with checksums of its own need not both read all bytes.
 */
export function crc32OfBlock(bytes: Uint8Array): number {
  const start = crc32Of(bytes, 0, checksumFieldAt)
  const whole = crc32Of(bytes, checksumFieldAt, blockHeaderBytes, start)
  const behind = bytes.length - blockHeaderBytes
  return crc32WithStart(uint32LittleEndian(bytes, checksumAt), start, whole, behind)
}

/** A stored block: the fields of its header, and its bytes. */
export class Block {
  readonly topic: string
  readonly bytes: Uint8Array
  readonly firstId: bigint
  readonly firstSequence: number
  readonly count: number
  /** True if the log keeps the block or its bytes. Readers then get copies of its events. */
  isShared = false
  #lastId: bigint | undefined
  #events: LogEvent[] | undefined
  #attributes: BlockAttributes | undefined
  /** How far each id of a merged block is from the first one. */
  #distances: readonly number[] | undefined

  /**
   * Does not verify the checksum, which is fine for bytes that this process just wrote. For bytes
   * from a store, use `decode`. Pass the events if they are known.
   */
  constructor(topic: string, bytes: Uint8Array, events?: LogEvent[]) {
    this.topic = topic
    this.bytes = bytes
    this.firstId = uint64LittleEndian(bytes, firstIdAt)
    this.firstSequence =
      uint32LittleEndian(bytes, firstSequenceAt) +
      uint32LittleEndian(bytes, firstSequenceAt + 4) * 2 ** 32
    this.count = uint32LittleEndian(bytes, countAt)
    this.#events = events
  }

  /** Reads a block and verifies its checksum. Throws a BlockError that describes the damage. */
  static decode(topic: string, bytes: Uint8Array): Block {
    if (bytes.length < blockHeaderBytes) {
      throw new BlockError(
        damageOfValue(bytes) ?? `it has ${bytes.length} bytes, fewer than a block's header`,
      )
    }
    if (
      bytes[0] !== firstIdTag ||
      bytes[firstSequenceAt - 1] !== firstSequenceTag ||
      bytes[countAt - 1] !== countTag ||
      bytes[checksumFieldAt] !== checksumTag
    ) {
      throw new BlockError('its header does not begin with the fields of a block')
    }
    const stored = uint32LittleEndian(bytes, checksumAt)
    // A store with checksums of its own has noted the CRC-32 of these bytes, which saves a second pass over them.
    const known = knownCrc32(bytes)
    const actual =
      known !== undefined && known === crc32OfBlock(bytes) ? stored : checksumOfBlock(bytes)
    if (stored !== actual) {
      throw new BlockError(
        `its checksum is ${hexadecimal(actual)} but ${hexadecimal(stored)} was stored`,
      )
    }
    const block = new Block(topic, bytes)
    if (block.count === 0) throw new BlockError('it contains no event')
    return block
  }

  /** True if the events were appended one by one, so that their ids are not consecutive. */
  get isMerged(): boolean {
    return this.bytes[blockHeaderBytes] === idsTag
  }

  get lastId(): bigint {
    return (this.#lastId ??= this.idAt(this.count - 1))
  }

  /** The id of the event with this index. */
  idAt(index: number): bigint {
    if (index === 0) return this.firstId
    return this.firstId + BigInt(this.distanceAt(index))
  }

  /** The difference between the id at this index and the block's first id. */
  distanceAt(index: number): number {
    return this.isMerged ? this.#idDistances()[index]! : index
  }

  /** The index of the first event with this id or a higher one; `count` if there is none. */
  indexOf(id: bigint): number {
    if (id <= this.firstId) return 0
    const distance = Number(id - this.firstId)
    if (!this.isMerged) return Math.min(distance, this.count)
    const distances = this.#idDistances()
    let low = 0
    let high = this.count
    while (low < high) {
      const middle = (low + high) >>> 1
      if (distances[middle]! < distance) low = middle + 1
      else high = middle
    }
    return low
  }

  /** The index of the first event from which the ids are consecutive up to this index. */
  consecutiveFrom(index: number): number {
    if (!this.isMerged) return 0
    const distances = this.#idDistances()
    let from = index
    while (from > 0 && distances[from - 1] === distances[from]! - 1) from--
    return from
  }

  get lastSequence(): number {
    return this.firstSequence + this.count - 1
  }

  /** Payload bytes, without tags and lengths. */
  get payloadBytes(): number {
    return this.payloadBytesBefore(this.count)
  }

  /** Payload bytes of the events before an index. */
  payloadBytesBefore(index: number): number {
    const { bytes } = this
    let sum = 0
    for (let left = index, at = this.payloadsAt; left > 0; left--) {
      if (bytes[at] !== payloadTag) throw new BlockError(framing)
      const { from, to } = fieldAt(bytes, at)
      sum += to - from
      at = to
    }
    return sum
  }

  /** The block's events, which are decoded only once. */
  events(): LogEvent[] {
    return (this.#events ??=
      this.count === 1 ? [this.#decodeOnly()] : this.#decodeEvents(0, this.count))
  }

  /** The events from index `from` to index `to`, which is excluded. */
  slice(from: number, to: number): LogEvent[] {
    if (this.#events !== undefined) return this.#events.slice(from, to)
    if (from === 0 && to === this.count) return this.events()
    // For a few events, do not decode the attributes of the whole block.
    if ((to - from) * 4 <= this.count && this.hasAttributes) {
      const indexes: number[] = []
      for (let index = from; index < to; index++) indexes.push(index)
      return this.pick(indexes)
    }
    return this.#decodeEvents(from, to)
  }

  /** Some events, by their ascending indexes. Decodes no others, unless they are many. */
  pick(indexes: readonly number[]): LogEvent[] {
    const isMany = indexes.length * 4 > this.count
    const events = isMany ? this.events() : this.#events
    if (events !== undefined) return indexes.map((index) => events[index]!)
    const { bytes, topic, firstSequence } = this
    const attributes = this.attributes?.pick(indexes)
    let at = this.payloadsAt
    let next = 0
    return indexes.map((index, number) => {
      let payload = bytes
      for (; next <= index; next++) {
        if (bytes[at] !== payloadTag) throw new BlockError(framing)
        const field = fieldAt(bytes, at)
        if (next === index) payload = viewOf(bytes, field.from, field.to)
        at = field.to
      }
      return new LogEvent(
        this.idAt(index),
        firstSequence + index,
        topic,
        payload,
        attributes?.[number],
      )
    })
  }

  /** The types, tags and metadata of the events; undefined if none of them has any. */
  get attributes(): BlockAttributes | undefined {
    if (!this.hasAttributes) return undefined
    return (this.#attributes ??= this.#decodeAttributes())
  }

  /**
   * The block without its attributes, for clients that do not know that field and would refuse it.
   */
  withoutAttributes(): Block {
    if (!this.hasAttributes) return this
    const { bytes, topic } = this
    const payloads = bytes.subarray(this.payloadsAt)
    const start = bytes.subarray(0, this.#attributesAt())
    const plain = new Uint8Array(start.length + payloads.length)
    plain.set(start)
    plain.set(payloads, start.length)
    putUint32LittleEndian(plain, checksumAt, checksumOfBlock(plain))
    return new Block(topic, plain)
  }

  #idDistances(): readonly number[] {
    if (this.#distances !== undefined) return this.#distances
    const { from, to } = fieldAt(this.bytes, blockHeaderBytes)
    return (this.#distances = decodeIds(viewOf(this.bytes, from, to), this.count))
  }

  #attributesAt(): number {
    return this.isMerged ? fieldAt(this.bytes, blockHeaderBytes).to : blockHeaderBytes
  }

  get hasAttributes(): boolean {
    return this.bytes[this.#attributesAt()] === attributesTag
  }

  /** The offset of the first payload. */
  get payloadsAt(): number {
    const at = this.#attributesAt()
    return this.bytes[at] === attributesTag ? fieldAt(this.bytes, at).to : at
  }

  /** A fast path for a block with one event, because most applications append single events. */
  #decodeOnly(): LogEvent {
    const { bytes } = this
    let at = this.#attributesAt()
    let attributes: EventAttributes | undefined
    if (bytes[at] === attributesTag) {
      const { from, to } = fieldAt(bytes, at)
      attributes = attributesOfOne(bytes, from, to)
      at = to
    }
    const { from, to } = fieldAt(bytes, at)
    if (bytes[at] !== payloadTag || to !== bytes.length) throw new BlockError(framing)
    return new LogEvent(
      this.firstId,
      this.firstSequence,
      this.topic,
      viewOf(bytes, from, to),
      attributes,
    )
  }

  #decodeAttributes(): BlockAttributes {
    const { from, to } = fieldAt(this.bytes, this.#attributesAt())
    return new BlockAttributes(viewOf(this.bytes, from, to), this.count)
  }

  #decodeEvents(from: number, to: number): LogEvent[] {
    const { bytes, topic } = this
    const { buffer, byteOffset } = bytes
    const end = bytes.length
    const attributes = this.attributes?.events()
    const distances = this.isMerged ? this.#idDistances() : undefined
    const events = new Array<LogEvent>(to - from)
    let id = from === 0 ? this.firstId : this.firstId + BigInt(from)
    let at = this.payloadsAt
    for (let index = 0; index < to; index++) {
      if (at >= end || bytes[at++] !== payloadTag) throw new BlockError(framing)
      let length = bytes[at++]!
      if (length >= 0x80) {
        length &= 0x7f
        let shift = 7
        let part: number
        do {
          part = bytes[at++]!
          length += (part & 0x7f) * 2 ** shift
          shift += 7
        } while (part >= 0x80)
      }
      if (!(at + length <= end)) throw new BlockError(framing)
      if (index >= from) {
        const payload = new Uint8Array(buffer as ArrayBuffer, byteOffset + at, length)
        const sequence = this.firstSequence + index
        if (distances !== undefined) id = this.firstId + BigInt(distances[index]!)
        else if (index > from) id++
        events[index - from] = new LogEvent(id, sequence, topic, payload, attributes?.[index])
      }
      at += length
    }
    if (to === this.count && at !== end) throw new BlockError(framing)
    return events
  }
}

/** Returns the offsets of the value of the length-delimited field that starts at `begin`. */
export function fieldAt(bytes: Uint8Array, begin: number): { from: number; to: number } {
  let length = 0
  let scale = 1
  let from = begin + 1
  for (;;) {
    const part = bytes[from++] ?? 0
    length += (part & 0x7f) * scale
    if (part < 0x80) break
    scale *= 0x80
  }
  if (from + length > bytes.length) throw new BlockError(framing)
  return { from, to: from + length }
}

/** Returns a view without copying. `subarray` does the same, but takes several times as long on a Buffer. */
export function viewOf({ buffer, byteOffset }: Uint8Array, from: number, to: number): Uint8Array {
  return new Uint8Array(buffer, byteOffset + from, to - from)
}

const framing = 'its payloads are not framed as its count says'

function hexadecimal(checksum: number): string {
  return checksum.toString(16).padStart(8, '0')
}
