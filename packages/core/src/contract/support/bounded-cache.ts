import { BoundedMap } from './bounded-map.js'

/**
 * A cache of limited size. Each value expires, and a full cache forgets the least recently used
 * one.
 */
export class BoundedCache<Value> {
  /** In the order of last use, the oldest first. */
  readonly #entries: BoundedMap<string, { value: Value; expiresAtMs: number }>

  constructor(sizeMax: number) {
    this.#entries = new BoundedMap(sizeMax)
  }

  get(key: string, nowMs: number): Value | undefined {
    const entry = this.#entries.get(key)
    if (entry === undefined) return undefined
    this.#entries.delete(key)
    if (entry.expiresAtMs <= nowMs) return undefined
    this.#entries.set(key, entry)
    return entry.value
  }

  set(key: string, value: Value, expiresAtMs: number): void {
    this.#entries.setNewest(key, { value, expiresAtMs })
  }
}
