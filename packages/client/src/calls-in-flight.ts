import { closedError } from './connection/error-kinds.js'

/** The calls of a client. When it closes, it waits for those in flight, and refuses later ones. */
export class CallsInFlight {
  readonly #ends = new Set<Promise<void>>()
  #closing: Promise<void> | undefined

  get isOpen(): boolean {
    return this.#closing === undefined
  }

  assertOpen(): void {
    if (this.#closing !== undefined) throw closedError()
  }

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

  /** Calls `close` only the first time. Until that function returns, it may still begin calls. */
  closeOnce(close: () => Promise<void>): Promise<void> {
    return (this.#closing ??= close())
  }
}
