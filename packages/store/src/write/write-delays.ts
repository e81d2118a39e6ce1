/** Holds batches back for a while, and keeps their order. */
export class WriteDelays {
  /** Returns a promise if the next batch must wait. It must not reject. */
  ask: (() => Promise<void> | undefined) | undefined
  #delay: Promise<void> | undefined
  #waiting: (() => void)[] = []

  current(): Promise<void> | undefined {
    return (this.#delay ??= this.ask?.()?.then(() => {
      this.#delay = undefined
      for (const begin of this.#waiting.splice(0)) begin()
    }))
  }

  run(write: () => Promise<void>): Promise<void> {
    if (this.current() === undefined) return write()
    return new Promise((resolve) => this.#waiting.push(() => resolve((async () => write())())))
  }
}
