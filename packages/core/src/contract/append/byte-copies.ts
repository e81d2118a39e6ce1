const poolBytes = 32 * 1024

/** Copies small payloads into shared memory, which takes longer to allocate than to fill. */
export class ByteCopies {
  #pool = new ArrayBuffer(0)
  #free = 0

  of(given: Uint8Array): Uint8Array {
    const { length } = given
    if (length === 0) return given
    if (length > poolBytes / 4) return new Uint8Array(given)
    if (length > this.#free) {
      this.#pool = new ArrayBuffer(poolBytes)
      this.#free = poolBytes
    }
    const copy = new Uint8Array(this.#pool, poolBytes - this.#free, length)
    copy.set(given)
    this.#free -= length
    return copy
  }
}
