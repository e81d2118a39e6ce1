/** V8 keeps arrays of up to this many bytes in its heap. */
const heapBytesMax = 64

/**
 * Copies short arrays into reused buffers outside V8's heap, for calls of native code. Such a call would otherwise
 * allocate memory for the array, which takes longer than the copy.
 */
export class OutsideHeap {
  /** One for each length. */
  readonly #copies: Uint8Array[] = []

  /** Returns a long array itself, and a short one as a copy that is valid until the next call. */
  of(bytes: Uint8Array): Uint8Array {
    if (bytes.length > heapBytesMax) return bytes
    const copy = (this.#copies[bytes.length] ??= Buffer.allocUnsafeSlow(bytes.length))
    copy.set(bytes)
    return copy
  }
}
