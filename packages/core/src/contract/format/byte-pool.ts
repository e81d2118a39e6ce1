const poolBytes = 64 * 1024

/** Memory for many small entries, which takes longer to allocate than to fill. */
export class BytePool {
  readonly #shares: boolean
  /** An entry is written into these bytes, from `at` on. */
  bytes = new Uint8Array(0)
  at = 0

  /** With `shares`, entries are views of the pool. A store that keeps or clones whole buffers needs copies. */
  constructor(shares: boolean) {
    this.#shares = shares
  }

  /** Makes room for an entry of at most this size. */
  reserve(bytesMax: number): void {
    if (this.at + bytesMax <= this.bytes.length) return
    this.bytes = new Uint8Array(this.#shares ? Math.max(bytesMax, poolBytes) : bytesMax)
    this.at = 0
  }

  /** Returns the entry that ends here. */
  take(end: number): Uint8Array {
    if (!this.#shares) return this.bytes.slice(this.at, end)
    const entry = this.bytes.subarray(this.at, end)
    this.at = end
    return entry
  }
}
