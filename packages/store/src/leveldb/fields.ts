import { varintEnd, varintOf } from '@goethe/core/internal/format'

/** Reads the fields of LevelDB's formats in order. Throws a RangeError if the bytes end too early. */
export class Fields {
  /** The offset of the next field. */
  at = 0
  readonly #bytes: Buffer

  constructor(bytes: Buffer) {
    this.#bytes = bytes
  }

  get hasMore(): boolean {
    return this.at < this.#bytes.length
  }

  /** A little-endian number of up to 6 bytes. */
  fixed(length: number): number {
    this.at += length
    return this.#bytes.readUIntLE(this.at - length, length)
  }

  varint(): number {
    const from = this.at
    const end = varintEnd(this.#bytes, from, this.#bytes.length)
    if (end === -1) throw new RangeError('A number is longer than its record')
    this.at = end
    return varintOf(this.#bytes, from, end)
  }

  /** Without `length`, a varint before the bytes has it. */
  bytes(length = this.varint()): Buffer {
    this.at += length
    if (this.at > this.#bytes.length) throw new RangeError('A field is longer than its record')
    return this.#bytes.subarray(this.at - length, this.at)
  }
}
