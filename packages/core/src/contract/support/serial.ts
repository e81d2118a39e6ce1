/** Runs tasks one after the other. A task that fails does not stop the next. */
export class Serial {
  #last: Promise<unknown> = Promise.resolve()

  run<Result>(task: () => Promise<Result>): Promise<Result> {
    const result = this.#last.then(task)
    this.#last = result.catch(() => undefined)
    return result
  }

  /** Resolves when the tasks so far have ended. */
  async settled(): Promise<void> {
    await this.#last
  }
}
