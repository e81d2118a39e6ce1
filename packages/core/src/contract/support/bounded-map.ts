/** A map that forgets its oldest key when it gets one more than `sizeMax`. */
export class BoundedMap<Key, Value> extends Map<Key, Value> {
  readonly #sizeMax: number

  constructor(sizeMax: number) {
    super()
    this.#sizeMax = sizeMax
  }

  /** As in any map, a known key keeps its place. */
  override set(key: Key, value: Value): this {
    super.set(key, value)
    if (this.size > this.#sizeMax) this.delete(this.keys().next().value!)
    return this
  }

  // The inherited forms of these two methods bypass `set`, and so the bound.
  override getOrInsert(key: Key, value: Value): Value {
    return this.getOrInsertComputed(key, () => value)
  }

  override getOrInsertComputed(key: Key, compute: (key: Key) => Value): Value {
    if (this.has(key)) return this.get(key)!
    const value = compute(key)
    this.set(key, value)
    return value
  }

  /** Also makes a known key the newest. */
  setNewest(key: Key, value: Value): void {
    this.delete(key)
    this.set(key, value)
  }
}
