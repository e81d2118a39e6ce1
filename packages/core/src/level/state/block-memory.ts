/**
 * Uses the memory of written blocks again. Fresh memory has to be cleared, is not in the processor's cache, and
 * causes garbage collections. For large events, that is a fifth of the time of an append.
 */
import { reusedBlockBytesMin, reusedBytesMax } from './tuning.js'

const sharedBytes = 16 * 1024
const smallBytes = 1024

export class BlockMemory {
  readonly #mayShare: boolean
  #shared = new ArrayBuffer(0)
  #sharedAt = 0
  readonly #taken = new WeakSet<Uint8Array>()
  /** The oldest first. */
  readonly #free: ArrayBufferLike[] = []
  #freeBytes = 0

  /**
   * With `mayShare`, small blocks are views of one buffer. The database must copy them: IndexedDB, for example,
   * would store the whole buffer with each.
   */
  constructor(mayShare: boolean) {
    this.#mayShare = mayShare
  }

  /** The caller must overwrite every byte. */
  take(length: number): Uint8Array {
    if (length < reusedBlockBytesMin) return this.#small(length)
    const at = this.#free.findIndex(
      ({ byteLength }) => byteLength >= length && byteLength <= 1.25 * length,
    )
    const bytes = at < 0 ? new Uint8Array(length) : new Uint8Array(this.#remove(at), 0, length)
    this.#taken.add(bytes)
    return bytes
  }

  /** Nobody may use the bytes any more. Ignores those that do not come from `take`. */
  giveBack(bytes: Uint8Array): void {
    if (!this.#taken.delete(bytes)) return
    this.#free.push(bytes.buffer)
    this.#freeBytes += bytes.buffer.byteLength
    while (this.#freeBytes > reusedBytesMax) this.#remove(0)
  }

  #small(length: number): Uint8Array {
    if (!this.#mayShare || length >= smallBytes) return new Uint8Array(length)
    if (this.#sharedAt + length > this.#shared.byteLength) {
      this.#shared = new ArrayBuffer(sharedBytes)
      this.#sharedAt = 0
    }
    this.#sharedAt += length
    return new Uint8Array(this.#shared, this.#sharedAt - length, length)
  }

  #remove(at: number): ArrayBufferLike {
    const buffer = this.#free.splice(at, 1)[0]!
    this.#freeBytes -= buffer.byteLength
    return buffer
  }
}
