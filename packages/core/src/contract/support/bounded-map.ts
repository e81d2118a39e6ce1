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

  /** Also makes a known key the newest. */
  setNewest(key: Key, value: Value): void {
    this.delete(key)
    this.set(key, value)
  }
}
