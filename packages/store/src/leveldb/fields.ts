/** Reads the fields of LevelDB's formats in order. Throws a RangeError if the bytes end too early. */
export class Fields {
  readonly #bytes: Buffer
  #at = 0

  constructor(bytes: Buffer) {
    this.#bytes = bytes
  }

  get hasMore(): boolean {
    return this.#at < this.#bytes.length
  }

  /** A little-endian number of up to 6 bytes. */
  fixed(length: number): number {
    this.#at += length
    return this.#bytes.readUIntLE(this.#at - length, length)
  }

  varint(): number {
    let value = 0
    for (let scale = 1; ; scale *= 0x80) {
      const part = this.fixed(1)
      value += (part & 0x7f) * scale
      if (part < 0x80) return value
    }
  }

  /** Without `length`, a varint before the bytes has it. */
  bytes(length = this.varint()): Buffer {
    this.#at += length
    if (this.#at > this.#bytes.length) throw new RangeError('A field is longer than its record')
    return this.#bytes.subarray(this.#at - length, this.#at)
  }
}
