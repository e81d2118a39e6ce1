/** Writes protobuf messages into one array, whose size was computed before. */
import { putUint64LittleEndian } from '@goethe/core/internal/format'

const encoder = new TextEncoder()

export class MessageWriter {
  readonly bytes: Uint8Array
  #at = 0

  constructor(size: number) {
    this.bytes = new Uint8Array(size)
  }

  varint(value: number): this {
    const { bytes } = this
    let rest = value
    while (rest >= 0x80) {
      bytes[this.#at++] = (rest % 0x80) | 0x80
      rest = rest < 2 ** 31 ? rest >>> 7 : Math.floor(rest / 0x80)
    }
    bytes[this.#at++] = rest
    return this
  }

  fixed64(value: bigint): this {
    putUint64LittleEndian(this.bytes, this.#at, value)
    this.#at += 8
    return this
  }

  raw(bytes: Uint8Array): this {
    this.bytes.set(bytes, this.#at)
    this.#at += bytes.length
    return this
  }

  /** Writes a number field; omits it for 0. */
  varintField(tag: number, value: number): this {
    return value === 0 ? this : this.varint(tag).varint(value)
  }

  bytesField(tag: number, bytes: Uint8Array): this {
    return this.varint(tag).varint(bytes.length).raw(bytes)
  }

  fixed64Field(tag: number, value: bigint): this {
    return this.varint(tag).fixed64(value)
  }

  /** Writes a text field, also for an empty text. */
  textField(tag: number, text: string): this {
    const size = textSize(text)
    this.varint(tag).varint(size)
    // Most texts are short and ASCII, and the loop is faster for them.
    if (size === text.length && size <= shortTextMax) {
      for (let index = 0; index < size; index++) {
        this.bytes[this.#at + index] = text.charCodeAt(index)
      }
    } else encoder.encodeInto(text, this.bytes.subarray(this.#at, this.#at + size))
    this.#at += size
    return this
  }
}

const shortTextMax = 64

/** Size of a number in bytes. */
export function varintSize(value: number): number {
  let size = 1
  for (let rest = value; rest >= 0x80; rest = Math.floor(rest / 0x80)) size++
  return size
}

/** Size in bytes of a number field with a one-byte tag; 0 for the number 0. */
export function varintFieldSize(value: number): number {
  return value === 0 ? 0 : 1 + varintSize(value)
}

/** Size in bytes of a length-delimited field with a one-byte tag. */
export function bytesFieldSize(length: number): number {
  return 1 + varintSize(length) + length
}

/** Size in bytes of a text field with a one-byte tag. */
export function textFieldSize(text: string): number {
  return bytesFieldSize(textSize(text))
}

/** Size in bytes of a well-formed text as UTF-8. */
function textSize(text: string): number {
  let size = text.length
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index)
    if (code < 0x80) continue
    // A character beyond 16 bits has two surrogates here, and four bytes in UTF-8.
    size += code < 0x800 || (code >= 0xd800 && code < 0xe000) ? 1 : 2
  }
  return size
}

/** Caches the UTF-8 bytes of names, which occur again and again. */
export class NameCache {
  readonly #known = new Map<string, Uint8Array>()

  bytes(name: string): Uint8Array {
    const known = this.#known.get(name)
    if (known !== undefined) return known
    const bytes = encoder.encode(name)
    if (this.#known.size >= namesMax) this.#known.clear()
    this.#known.set(name, bytes)
    return bytes
  }
}

const namesMax = 1024
