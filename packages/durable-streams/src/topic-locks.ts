/**
 * Lets work on the same topic run together, except work that must see the result of everything
 * before it: that runs alone.
 */
interface Works {
  /** Ends with the last work that runs alone. */
  alone: Promise<unknown>
  /** The works that may run at the same time, after that one. */
  readonly together: Set<Promise<unknown>>
  /** Works that have not ended. */
  count: number
}

export class TopicLocks {
  readonly #works = new Map<string, Works>()

  together<Result>(topic: string, work: () => Promise<Result>): Promise<Result> {
    const works = this.#of(topic)
    const result = works.alone.then(work)
    const leave = (): void => {
      works.together.delete(ended)
    }
    const ended: Promise<void> = result.then(leave, leave)
    works.together.add(ended)
    return this.#counted(topic, works, result)
  }

  alone<Result>(topic: string, work: () => Promise<Result>): Promise<Result> {
    const works = this.#of(topic)
    const result = Promise.all([works.alone, ...works.together]).then(work)
    works.alone = result.catch(() => undefined)
    return this.#counted(topic, works, result)
  }

  #of(topic: string): Works {
    const known = this.#works.get(topic)
    if (known !== undefined) return known
    const works: Works = { alone: Promise.resolve(), together: new Set(), count: 0 }
    this.#works.set(topic, works)
    return works
  }

  async #counted<Result>(topic: string, works: Works, result: Promise<Result>): Promise<Result> {
    works.count++
    try {
      return await result
    } finally {
      works.count--
      if (works.count === 0) this.#works.delete(topic)
    }
  }
}
