/** Lets callers share a load from the store, and tells whether a write has overtaken it. */
export class SharedLoads<Value> {
  /** The loads in flight whose entries have not changed since they began. */
  readonly #current = new Map<string, Promise<Value>>()

  /**
   * Joins the current load of this name, or begins one with `read`. `finish` turns what was read into the result.
   * It must not keep a value that is stale.
   */
  run(
    name: string,
    read: () => Promise<Value>,
    finish: (value: Value, isStale: boolean) => Value | Promise<Value>,
  ): Promise<Value> {
    const current = this.#current.get(name)
    if (current !== undefined) return current
    const end = (): boolean => this.#current.get(name) === load && this.#current.delete(name)
    const load: Promise<Value> = read().then(
      (value) => finish(value, !end()),
      (error: unknown) => {
        end()
        throw error
      },
    )
    this.#current.set(name, load)
    return load
  }

  has(name: string): boolean {
    return this.#current.has(name)
  }

  /** Makes the load of this name stale, if there is one. Later callers begin another. */
  invalidate(name: string): void {
    this.#current.delete(name)
  }
}
