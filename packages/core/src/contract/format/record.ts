/**
 * Encoding of small records (cursors, index entries, topics …): fields in a fixed order, then their
 * CRC-32, because a store may return flipped bits. Numbers are LEB128 varints, ids and times are 8
 * bytes little-endian, text is its length in bytes followed by UTF-8.
 */
import { crc32Of } from './crc32.js'
import {
  putUint32LittleEndian,
  putUint64LittleEndian,
  uint32LittleEndian,
  uint64LittleEndian,
} from './fixed-integers.js'
import { knownCrc32 } from './known-crc32.js'
import { bytesOfText, putText, textOfBytes } from '../text/utf8.js'
import { damageOfValue } from './value-damage.js'
import { putVarint, varintEnd, varintOf } from './varint.js'

/** Bytes of an id or a time. */
export const idBytes = 8

/** The CRC-32 of any bytes that end with the CRC-32 of those before. */
const intactCrc32 = 0x2144df1c

/** Up to so many words are copied one by one, which is faster than making a view of them; see fixed-integers.ts. */
const fewWords = 16

/** The longest text whose length surely takes one byte: a character takes up to 3 bytes, and 3 × 42 is below 128. */
const oneByteTextMax = 42

/** Describes the damage of a record; the caller adds which record it is. */
export class RecordError extends Error {}

/** Gives bytes that the caller overwrites completely. */
export interface RecordMemory {
  take(length: number): Uint8Array
}

/** Writes the fields of one record in order. */
export class RecordWriter {
  #bytes: Uint8Array
  #at = 0

  /**
   * `capacity` is the expected size in bytes; a record that exceeds it is copied to a larger
   * buffer.
   */
  constructor(capacity = 64) {
    this.#bytes = new Uint8Array(capacity)
  }

  number(value: number): this {
    this.reserve(8)
    this.#at = putVarint(this.#bytes, this.#at, value)
    return this
  }

  id(value: bigint): this {
    this.reserve(8)
    putUint64LittleEndian(this.#bytes, this.#at, value)
    this.#at += 8
    return this
  }

  bytes(value: Uint8Array): this {
    return this.number(value.length).raw(value)
  }

  /** A number of 4 bytes. */
  word(value: number): this {
    this.reserve(4)
    putUint32LittleEndian(this.#bytes, this.#at, value)
    this.#at += 4
    return this
  }

  /** Numbers of 4 bytes each, after their count. */
  words(values: Uint32Array): this {
    const { length } = values
    this.number(length)
    if (length > fewWords)
      return this.raw(new Uint8Array(values.buffer, values.byteOffset, 4 * length))
    this.reserve(4 * length)
    for (let index = 0; index < length; index++, this.#at += 4) {
      putUint32LittleEndian(this.#bytes, this.#at, values[index]!)
    }
    return this
  }

  /** Appends fields that are already encoded. */
  raw(value: Uint8Array): this {
    this.reserve(value.length)
    this.#bytes.set(value, this.#at)
    this.#at += value.length
    return this
  }

  text(value: string): this {
    // Most texts are short names. They need no array of their own, because their length takes one byte.
    if (value.length > oneByteTextMax) return this.bytes(bytesOfText(value))
    this.reserve(1 + 3 * value.length)
    const end = putText(this.#bytes, this.#at + 1, value)
    this.#bytes[this.#at] = end - this.#at - 1
    this.#at = end
    return this
  }

  /** The fields so far, for `raw` of another record. */
  fields(): Uint8Array {
    return this.#bytes.slice(0, this.#at)
  }

  /** Returns the record's bytes with their checksum. */
  seal(): Uint8Array {
    this.reserve(4)
    const checksum = crc32Of(this.#bytes, 0, this.#at)
    putUint32LittleEndian(this.#bytes, this.#at, checksum)
    const end = this.#at + 4
    // A large record that nearly fills its memory is not worth a copy.
    const isFull = end > 1024 && this.#bytes.length - end < end / 16
    return isFull ? this.#bytes.subarray(0, end) : this.#bytes.slice(0, end)
  }

  /** Like `seal`, but the record shares no memory with the writer, which can then write the next one. */
  sealedCopy(memory: RecordMemory | undefined): Uint8Array {
    const bytes = this.word(crc32Of(this.#bytes, 0, this.#at)).#bytes
    const copy = memory?.take(this.#at) ?? new Uint8Array(this.#at)
    for (let at = 0; at < copy.length; at++) copy[at] = bytes[at]!
    return copy
  }

  /** Begins another record. */
  clear(): this {
    this.#at = 0
    return this
  }

  /** Makes room for so many more bytes. */
  reserve(bytes: number): void {
    if (this.#at + bytes <= this.#bytes.length) return
    const larger = new Uint8Array(Math.max(this.#bytes.length * 2, this.#at + bytes))
    larger.set(this.#bytes)
    this.#bytes = larger
  }
}

/** Reads the fields of one record in the order in which they were written. */
export class RecordReader {
  readonly #bytes: Uint8Array
  readonly #end: number
  #at: number

  /**
   * Verifies the checksum unless the caller has `verified` it, and throws RecordError if it is
   * wrong. Starts to read at the offset `at`.
   */
  constructor(bytes: Uint8Array, options?: { at?: number; verified?: boolean }) {
    this.#bytes = bytes
    this.#at = options?.at ?? 0
    this.#end = bytes.length - 4
    if (options?.verified === true) return
    if (this.#end < 0) {
      throw new RecordError(
        damageOfValue(bytes) ?? `it has ${bytes.length} bytes, fewer than a checksum`,
      )
    }
    // A store with checksums of its own may have noted the CRC-32 of all these bytes.
    if (knownCrc32(bytes) === intactCrc32) return
    const stored = uint32LittleEndian(bytes, this.#end)
    if (crc32Of(bytes, 0, this.#end) !== stored) {
      throw new RecordError('its checksum does not match its bytes')
    }
  }

  /** Offset of the next field, in bytes. */
  get position(): number {
    return this.#at
  }

  skip(bytes: number): void {
    this.#require(bytes)
    this.#at += bytes
  }

  /** True when all fields were read. */
  get ended(): boolean {
    return this.#at >= this.#end
  }

  number(): number {
    const from = this.#at
    const end = varintEnd(this.#bytes, from, this.#end)
    this.#require(end === -1 ? Infinity : end - from)
    this.#at = end
    return varintOf(this.#bytes, from, end)
  }

  id(): bigint {
    this.#require(8)
    const value = uint64LittleEndian(this.#bytes, this.#at)
    this.#at += 8
    return value
  }

  bytes(): Uint8Array {
    return this.raw(this.number())
  }

  word(): number {
    this.skip(4)
    return uint32LittleEndian(this.#bytes, this.#at - 4)
  }

  words(): Uint32Array {
    const length = this.number()
    if (length > fewWords) return new Uint32Array(new Uint8Array(this.raw(4 * length)).buffer)
    this.#require(4 * length)
    const values = new Uint32Array(length)
    for (let index = 0; index < length; index++, this.#at += 4) {
      values[index] = uint32LittleEndian(this.#bytes, this.#at)
    }
    return values
  }

  /** The next bytes, without a length before them. */
  raw(length: number): Uint8Array {
    this.#require(length)
    const value = this.#bytes.subarray(this.#at, this.#at + length)
    this.#at += length
    return value
  }

  text(): string {
    const length = this.number()
    this.skip(length)
    return textOfBytes(this.#bytes, this.#at - length, this.#at)
  }

  #require(bytes: number): void {
    if (this.#at + bytes > this.#end) throw new RecordError('it ends within a field')
  }
}
