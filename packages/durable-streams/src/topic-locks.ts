/**
 * A readers-writer lock for each topic, within one process. `together` takes it shared. `alone` takes it exclusively,
 * for work that must see the result of everything before it.
 */
interface Lock {
  /** Settles when the last exclusive work has ended. */
  alone: Promise<unknown>
  /** The shared work that has not ended. */
  readonly together: Set<Promise<unknown>>
  /** How many calls hold the lock or wait for it. */
  count: number
}

export class TopicLocks {
  readonly #locks = new Map<string, Lock>()

  together<Result>(topic: string, work: () => Promise<Result>): Promise<Result> {
    const lock = this.#of(topic)
    const result = lock.alone.then(work)
    const leave = (): void => {
      lock.together.delete(ended)
    }
    const ended: Promise<void> = result.then(leave, leave)
    lock.together.add(ended)
    return this.#counted(topic, lock, result)
  }

  alone<Result>(topic: string, work: () => Promise<Result>): Promise<Result> {
    const lock = this.#of(topic)
    const result = Promise.all([lock.alone, ...lock.together]).then(work)
    lock.alone = result.catch(() => undefined)
    return this.#counted(topic, lock, result)
  }

  #of(topic: string): Lock {
    const existing = this.#locks.get(topic)
    if (existing !== undefined) return existing
    const lock: Lock = { alone: Promise.resolve(), together: new Set(), count: 0 }
    this.#locks.set(topic, lock)
    return lock
  }

  async #counted<Result>(topic: string, lock: Lock, result: Promise<Result>): Promise<Result> {
    lock.count++
    try {
      return await result
    } finally {
      lock.count--
      if (lock.count === 0) this.#locks.delete(topic)
    }
  }
}
