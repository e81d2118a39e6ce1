/**
 * Reads protobuf messages field by field, for frequent messages, for which creating an object each
 * would be too slow. Numbers are JavaScript numbers: the reader rejects a varint above 2^53,
 * because no field of Goethe has such a value.
 */
import { uint64LittleEndian } from '@goethe/core/internal/format'

/** Reports bytes that are not a message, or a truncated one. */
export class MessageError extends Error {}

/** Wire types: the last three bits of a tag. */
export const wireType = { varint: 0, fixed64: 1, bytes: 2, fixed32: 5 } as const

// Rejects invalid UTF-8, because replacement characters could make two different names equal. Keeps
// a byte order mark at the start of a name, because it is a part of the name.
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

/** Tags have 32 bits. */
const tagMax = 2 ** 32 - 1

export class MessageReader {
  readonly bytes: Uint8Array
  #at: number
  #end: number

  constructor(bytes: Uint8Array) {
    this.bytes = bytes
    this.#at = 0
    this.#end = bytes.length
  }

  /** The next field's tag, or 0 at the end of the message. */
  tag(): number {
    if (this.#at >= this.#end) return 0
    const tag = this.varint()
    if (tag < 8) throw new MessageError('A field of a message has the number 0')
    if (tag > tagMax) throw new MessageError('A field of a message has a number beyond 2^29')
    return tag
  }

  varint(): number {
    const { bytes } = this
    let byte = bytes[this.#at++]!
    if (byte < 0x80 && this.#at <= this.#end) return byte
    let value = byte & 0x7f
    let factor = 0x80
    do {
      if (this.#at >= this.#end) throw new MessageError('A message is cut off in a number')
      byte = bytes[this.#at++]!
      value += (byte & 0x7f) * factor
      factor *= 0x80
    } while (byte >= 0x80 && factor < 2 ** 64)
    if (byte >= 0x80 || value > Number.MAX_SAFE_INTEGER) {
      throw new MessageError('A number in a message is larger than 2^53')
    }
    return value
  }

  /** Like `varint`, for a field that may have any 64 bits. */
  uint64(): bigint {
    const from = this.#at
    this.skip(wireType.varint)
    const end = this.#at
    if (end - from > 10) throw new MessageError('A number in a message is larger than 2^64')
    if (end - from < 8) {
      this.#at = from
      return BigInt(this.varint())
    }
    let value = 0n
    for (let at = end - 1; at >= from; at--) value = (value << 7n) | BigInt(this.bytes[at]! & 0x7f)
    return BigInt.asUintN(64, value)
  }

  fixed64(): bigint {
    const at = this.#advance(8)
    return uint64LittleEndian(this.bytes, at)
  }

  /** Returns a view of the message's bytes, not a copy. */
  view(): Uint8Array {
    const length = this.varint()
    const at = this.#advance(length)
    const { buffer, byteOffset } = this.bytes
    return new Uint8Array(buffer as ArrayBuffer, byteOffset + at, length)
  }

  /** Like `view`, but the part of a Buffer is a Buffer. */
  subarray(): Uint8Array {
    const length = this.varint()
    const at = this.#advance(length)
    return this.bytes.subarray(at, at + length)
  }

  string(): string {
    const length = this.varint()
    const at = this.#advance(length)
    const { bytes } = this
    // Names are short and mostly ASCII, so reading them without a decoder is faster.
    if (length <= 64) {
      const codes = new Array<number>(length)
      for (let index = at; index < at + length; index++) {
        const byte = bytes[index]!
        if (byte >= 0x80) return decode(bytes.subarray(at, at + length))
        codes[index - at] = byte
      }
      return String.fromCharCode(...codes)
    }
    return decode(bytes.subarray(at, at + length))
  }

  bool(): boolean {
    return this.varint() !== 0
  }

  /** Enters a nested message. Pass the result to `leave` to continue after it. */
  enter(): number {
    const length = this.varint()
    const outer = this.#end
    const at = this.#advance(length)
    this.#at = at
    this.#end = at + length
    return outer
  }

  leave(outer: number): void {
    this.#at = this.#end
    this.#end = outer
  }

  /** Reads the numbers of a repeated field, packed or not. */
  varints(tag: number, into: number[]): void {
    if ((tag & 7) === wireType.varint) into.push(this.varint())
    else if ((tag & 7) === wireType.bytes) {
      const outer = this.enter()
      while (this.#at < this.#end) into.push(this.varint())
      this.leave(outer)
    } else this.skip(tag)
  }

  /** Skips an unknown field. */
  skip(tag: number): void {
    switch (tag & 7) {
      case wireType.varint:
        // A skipped number may be larger than the reader accepts.
        do {
          if (this.#at >= this.#end) throw new MessageError('A message is cut off in a number')
        } while (this.bytes[this.#at++]! >= 0x80)
        return
      case wireType.fixed64:
        this.#advance(8)
        return
      case wireType.bytes:
        this.#advance(this.varint())
        return
      case wireType.fixed32:
        this.#advance(4)
        return
      default:
        throw new MessageError(`A field of a message has the wire type ${tag & 7}`)
    }
  }

  #advance(length: number): number {
    const at = this.#at
    if (length > this.#end - at) throw new MessageError('A message is cut off')
    this.#at = at + length
    return at
  }
}

function decode(bytes: Uint8Array): string {
  try {
    return decoder.decode(bytes)
  } catch (cause) {
    throw new MessageError('A text in a message is not valid UTF-8', { cause })
  }
}
