/** V8 keeps arrays of up to this many bytes in its heap. */
const heapBytesMax = 64

/** Native code first gives a short array memory of its own, which takes longer than a copy into old memory. */
export class OutsideHeap {
  /** One for each length. */
  readonly #copies: Uint8Array[] = []

  /** Returns the same bytes. They are valid until the next call. */
  of(bytes: Uint8Array): Uint8Array {
    if (bytes.length > heapBytesMax) return bytes
    const copy = (this.#copies[bytes.length] ??= Buffer.allocUnsafeSlow(bytes.length))
    copy.set(bytes)
    return copy
  }
}
