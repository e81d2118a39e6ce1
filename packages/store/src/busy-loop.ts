import { setImmediate } from 'node:timers'

/** Each synced append waits for this function, so the fake timers of a program's tests must not replace it. */
const afterTurn = setImmediate

const busyMsMax = 10

/** Reads and writes may end at once. A loop of them must not keep timers and requests waiting. */
export class BusyLoop {
  /** Undefined if the event loop has had a turn since the last call. */
  #sinceMs: number | undefined
  /** Callers that wait for the same turn go on together, so that their appends share a commit. */
  #turn: Promise<void> | undefined

  /** Gives the turn a little early, which costs less than a call that has to use the thread pool. */
  dueTurn(): Promise<void> | undefined {
    const isDue = this.#sinceMs !== undefined && performance.now() - this.#sinceMs > 0.8 * busyMsMax
    return isDue ? this.nextTurn() : undefined
  }

  nextTurn(): Promise<void> {
    return (this.#turn ??= new Promise((resolve) => {
      afterTurn(() => {
        this.#turn = undefined
        resolve()
      })
    }))
  }

  /** True if the event loop should have a turn before the next call. */
  needsTurn(): boolean {
    if (this.#sinceMs !== undefined) return performance.now() - this.#sinceMs > busyMsMax
    this.#sinceMs = performance.now()
    setImmediate(() => (this.#sinceMs = undefined))
    return false
  }
}
