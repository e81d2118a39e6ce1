/** Reads the protobuf fields of a block's attributes. */
import { BlockError } from './block-error.js'
import { varintEnd, varintOf } from './varint.js'

/**
 * The offsets of fields in the bytes of the attributes: where each begins and where it ends, one after the other.
 * Objects would take longer to create than all other work on a block with many tags.
 */
export type Offsets = readonly number[]

/** Finds the fields in the order in which they were written. Later versions may add more fields. */
export class FieldReader {
  readonly #bytes: Uint8Array
  #at = 0

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
  }

  /** The offsets of the next fields that have this tag. */
  fields(tag: number): Offsets {
    const bytes = this.#bytes
    const begin = this.#at
    // To count them first is faster than to let an array grow.
    let count = 0
    for (let at = begin; at < bytes.length && bytes[at] === tag; count++) {
      at = bytes[at + 1]! < 0x80 ? at + 2 + bytes[at + 1]! : this.#numberAt(at + 1) + this.#at
    }
    const offsets = new Array<number>(2 * count)
    let at = begin
    for (let index = 0; index < offsets.length; index += 2) {
      let length = bytes[at + 1]!
      if (length < 0x80) at += 2
      else [length, at] = [this.#numberAt(at + 1), this.#at]
      offsets[index] = at
      offsets[index + 1] = at += length
    }
    this.#at = at
    if (this.#at > this.#bytes.length) throw new BlockError('its attributes end within a field')
    return offsets
  }

  /** The numbers of a field; none if it is missing. */
  numbers([from = 0, to = 0]: Offsets): number[] {
    const numbers = new Array<number>(to - from)
    let count = 0
    const bytes = this.#bytes
    for (let at = from; at < to; count++) {
      const first = bytes[at++]!
      if (first < 0x80) numbers[count] = first
      else if (bytes[at]! < 0x80) numbers[count] = (first & 0x7f) | (bytes[at++]! << 7)
      else {
        numbers[count] = this.#numberAt(at - 1)
        at = this.#at
      }
    }
    if (count < numbers.length) numbers.length = count
    return numbers
  }

  /** Reads a number of any length, and moves past it. */
  #numberAt(at: number): number {
    this.#at = varintEnd(this.#bytes, at, this.#bytes.length)
    if (this.#at === -1) throw new BlockError('its attributes end within a number')
    // As a small integer, it keeps the arrays of numbers small.
    return Math.min(varintOf(this.#bytes, at, this.#at), 2 ** 31 - 1) | 0
  }
}
