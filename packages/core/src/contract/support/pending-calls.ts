/** The calls in flight for which something else, such as `close`, has to wait. */
export class PendingCalls {
  readonly #calls = new Set<Promise<unknown>>()

  /** Not an async function, whose frame would push the program's own call out of an error's stack. */
  add<Result>(call: Promise<Result>): Promise<Result> {
    this.#calls.add(call)
    return call.finally(() => this.#calls.delete(call))
  }

  /** Resolves when the present calls have ended, also if they fail. */
  settled(): Promise<unknown> {
    return Promise.allSettled(this.#calls)
  }
}
