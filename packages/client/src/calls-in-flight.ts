/** The calls that a client waits for when it closes. */
export class CallsInFlight {
  readonly #ends = new Set<Promise<void>>()

  /** Resolves or rejects as the call does. */
  async add<Result>(call: Promise<Result>): Promise<Result> {
    // `ended` does not wait for the promise of the call itself: a rejection's stack names the
    // caller only while nobody else awaits the promise.
    const { promise: ended, resolve: end } = Promise.withResolvers<void>()
    this.#ends.add(ended)
    try {
      return await call
    } finally {
      this.#ends.delete(ended)
      end()
    }
  }

  /** Resolves when the present calls have ended. */
  async ended(): Promise<void> {
    await Promise.all(this.#ends)
  }
}
