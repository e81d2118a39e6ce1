type Key = string | number

interface Entry {
  readonly value: object
  readonly bytes: number
  /** True if the value was used since its last turn. */
  isUsed: boolean
}

/**
 * Keeps values in memory up to a number of bytes in all, and drops those first that were not used for
 * long.
 */
export class ByteCache {
  readonly bytesMax: number
  /** In the order of their turns: a value that was used since the last one gets another. */
  readonly #entries = new Map<Key, Entry>()
  #bytes = 0

  constructor(bytesMax: number) {
    this.bytesMax = bytesMax
  }

  get bytes(): number {
    return this.#bytes
  }

  get(key: Key): object | undefined {
    const entry = this.#entries.get(key)
    if (entry === undefined) return undefined
    entry.isUsed = true
    return entry.value
  }

  set(key: Key, value: object, bytes: number): void {
    const before = this.#entries.get(key)
    this.#entries.set(key, { value, bytes, isUsed: before !== undefined })
    this.#bytes += bytes - (before?.bytes ?? 0)
    if (this.#bytes <= this.bytesMax) return
    // Frees a little more, because each walk through a map first passes what earlier ones have deleted.
    const kept = this.bytesMax - Math.floor(this.bytesMax / 256)
    for (const [next, entry] of this.#entries) {
      if (this.#bytes <= kept) break
      this.delete(next)
      if (entry.isUsed) this.#again(next, entry)
    }
  }

  delete(key: Key): void {
    const entry = this.#entries.get(key)
    if (entry === undefined) return
    this.#entries.delete(key)
    this.#bytes -= entry.bytes
  }

  #again(key: Key, entry: Entry): void {
    entry.isUsed = false
    this.#entries.set(key, entry)
    this.#bytes += entry.bytes
  }
}
